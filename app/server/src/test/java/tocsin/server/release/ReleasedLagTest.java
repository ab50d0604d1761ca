package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static tocsin.server.release.LagFixtureGenerator.LOADS;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alerts.AlertKey;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.late.hidden.ExemptionSchema;
import tocsin.late.hidden.OccurrenceSchema;
import tocsin.late.hidden.Occurrences;
import tocsin.late.hidden.Recheck;
import tocsin.late.hidden.RecheckSchema;
import tocsin.late.hold.HoldSchema;
import tocsin.late.hold.Period;
import tocsin.rules.replicated.LagStartSchema;
import tocsin.rules.replicated.LedgerEntry;
import tocsin.rules.replicated.LedgerSchema;

/// What a release knew of lagging senders and of the incidents that they hid is read and acted on.
/// [LagFixtureGenerator] has the story of each alert. Times are seconds from the fixture's origin,
/// rounded down to the group's interval.
@ParameterizedClass
@EnumSource(Recording.class)
final class ReleasedLagTest {
  private static final Duration DOWNTIME = Duration.ofSeconds(10);
  private static final Duration RETENTION = Duration.ofHours(4);
  private static final int TOLERANCE = 300;
  private static final List<String> ALERTS =
      List.of(
          "FirstSource",
          "Exempt",
          "SecondSource",
          "Hidden",
          "Extra",
          "Skipped",
          "Held",
          "Rejoined",
          "Lagging");

  @Parameter private Recording recording;
  private DataFixture fixture;

  @BeforeEach
  void extract(@TempDir Path folder) throws IOException {
    fixture = recording.extract("-lag", folder);
  }

  @Test
  void theLedgerHasIncidentsOfEveryStatus() throws IOException {
    assertThat(fixture.entries(LedgerSchema.MAP).entrySet())
        .allSatisfy(each -> {
          assertThat(each.getKey().id()).isEqualTo(each.getValue().id());
          assertThat(each.getKey().alert().rule())
              .isEqualTo("rules.yml;lag;alert %s {};1", name(each.getKey().alert().alert()));
        })
        .map(each -> name(each.getKey().alert().alert()) + " " + describe(each.getValue()))
        .containsExactlyInAnyOrder(
            "FirstSource from 0, closed at 14",
            "Exempt from 20, open",
            "SecondSource from 0, closed at 14",
            "Hidden from 20, closed at 30",
            "Extra from 20, withdrawn at 20",
            "Skipped from 2, closed at 6",
            "Skipped from 20, closed at 30, found at "
                + recording.byRelease(110, 110, 110, 110, 110, 112),
            "Held from 0, held 20 to 320",
            "Rejoined from 0, open");
  }

  private String describe(LedgerEntry entry) {
    String status =
        switch (entry.status()) {
          case LedgerEntry.Open _ -> "open";
          case LedgerEntry.Held held -> "held " + fixture.span(held.end(), held.until());
          case LedgerEntry.Closed closed ->
              (closed.withdrawn() ? "withdrawn at " : "closed at ")
                  + fixture.evaluation(closed.end());
        };
    String found = entry.fromBacklog() ? ", found at " + fixture.evaluation(entry.openedAt()) : "";
    return "from %d, %s%s".formatted(fixture.evaluation(entry.start()), status, found);
  }

  @Test
  void holdsHaveTheirEndsAndGaps() throws IOException {
    assertThat(fixture.entries(HoldSchema.MAP))
        .extractingByKeys(id("Held"), id("Rejoined"))
        .extracting(hold -> hold.end().map(fixture::evaluation), hold -> spans(hold.gaps()))
        .containsExactly(
            tuple(Optional.of(20), List.of()), tuple(Optional.empty(), List.of("20 to 30")));
  }

  @Test
  void oneSeriesLagsAndAnotherHasCaughtUp() throws IOException {
    assertThat(fixture.entries(LagStartSchema.MAP))
        .extractingByKeys(series("lagging_load"), series("first_load"))
        .extracting(lag -> lag.since().map(fixture::second), lag -> fixture.second(lag.updatedAt()))
        .containsExactly(
            tuple(Optional.of(10), 45),
            tuple(Optional.empty(), recording.byRelease(110, 111, 110, 110, 110, 111)));
  }

  @Test
  void oneRecheckIsDoneAndAnotherIsPending() throws IOException {
    assertThat(fixture.entries(RecheckSchema.of(RETENTION)))
        .extractingByKeys(
            new AlertKey(id("FirstSource").bits(), "fixture"),
            new AlertKey(id("SecondSource").bits(), "fixture"))
        .extracting(Recheck::labels, recheck -> spans(recheck.doubted()))
        .containsExactly(
            tuple(Labels.EMPTY, List.of()),
            tuple(
                Labels.of("alertname", "SecondSource"),
                recording.byRelease(
                    List.of("0 to 116", "114 to 116"),
                    List.of("0 to 116"),
                    List.of("0 to 116"),
                    List.of("0 to 116"),
                    List.of("0 to 116"),
                    List.of("0 to 120"))));
  }

  @Test
  void endedIncidentsNameTheRoutesThatDidNotGetThem() throws IOException {
    Map<Fingerprint, Occurrences> incidents = fixture.entries(OccurrenceSchema.of(RETENTION));
    assertThat(incidents)
        .extractingByKeys(id("Hidden"), id("SecondSource"))
        .flatExtracting(Occurrences::sent)
        .extracting(each -> span(each.time()), Occurrences.Occurrence::unnotified)
        .containsExactly(tuple("20 to 30", Set.of("{}")), tuple("0 to 14", Set.of()));
    assertThat(spans(incidents.get(id("Skipped")).rewound().incidents()))
        .containsExactly("2 to 6", "20 to 30");
  }

  @Test
  void theExemptionHasItsRoute() throws IOException {
    Map<Fingerprint, ExemptionSchema.Exemption> exemptions = fixture.entries(ExemptionSchema.MAP);
    assertThat(exemptions).containsOnlyKeys(id("Exempt"));
    assertThat(exemptions.values())
        .extracting(
            each -> fixture.span(each.startsAt(), each.until()), ExemptionSchema.Exemption::routes)
        .containsExactly(
            tuple(
                "20 to " + recording.byRelease(174, 174, 176, 174, 174, 178),
                List.of("{}/{alertname=\"Exempt\"}/0")));
  }

  /// A copied or restored directory gets a new name.
  @ParameterizedTest
  @ValueSource(strings = {"fixture", "restored"})
  void hiddenIncidentsAreNotifiedOnceAndNothingElseIs(String name) throws Exception {
    try (ResumedMember member = resume(name)) {
      member.run(LOADS, 220);

      assertThat(pages(member))
          .containsExactly(
              "Exempt firing from 20",
              "Hidden firing from 20",
              "Hidden resolved 20 to 30",
              "Lagging firing from 12",
              "Lagging resolved 12 to 20");
    }
  }

  @Test
  void theHoldEndsWithOneResolutionWhenItsSenderStaysAway() throws Exception {
    try (ResumedMember member = resume("fixture")) {
      member.run(Map.of(), 20 + TOLERANCE - DataFixture.INTERVAL);
      assertThat(member.pages("Held")).isEmpty();

      // Downtime may start the tolerance again.
      member.run(Map.of(), fixture.second(fixture.stopped().plus(DOWNTIME)) + TOLERANCE + 30);
      assertThat(member.pages("Held")).containsExactly("resolved 0 to 20");
    }
  }

  private ResumedMember resume(String name) throws IOException {
    return new ResumedMember(
        name, fixture, DOWNTIME, LagFixtureGenerator.ALERTMANAGER, "{}", LagFixtureGenerator.RULES);
  }

  private static List<String> pages(ResumedMember member) {
    return ALERTS.stream()
        .flatMap(alert -> member.pages(alert).stream().map(page -> alert + " " + page))
        .toList();
  }

  private List<String> spans(List<Period> periods) {
    return periods.stream().map(this::span).toList();
  }

  private String span(Period period) {
    return fixture.span(period.start(), period.end());
  }

  private static String name(Fingerprint alert) {
    return ALERTS.stream().filter(name -> id(name).equals(alert)).findFirst().orElseThrow();
  }

  private static Fingerprint id(String alert) {
    return Labels.of("alertname", alert).fingerprint();
  }

  private static String series(String metric) {
    return Labels.of(Labels.METRIC_NAME, metric).fingerprint().toString();
  }
}
