package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static tocsin.server.release.IncidentsFixtureGenerator.ALERTMANAGER;
import static tocsin.server.release.IncidentsFixtureGenerator.BLOCK;
import static tocsin.server.release.IncidentsFixtureGenerator.SESSION;
import static tocsin.server.release.IncidentsFixtureGenerator.firstSample;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.alert.Alert;
import tocsin.alerts.AlertSchema;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.detail.Detail;
import tocsin.incident.NoteSchema;
import tocsin.incident.Taking;
import tocsin.incident.TakingSchema;
import tocsin.inhibit.ChoiceSchema;
import tocsin.labels.Labels;
import tocsin.oncall.HeartbeatSchema;
import tocsin.problem.AbsenceSchema;
import tocsin.problem.RetirementSchema;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleStateSchema;
import tocsin.server.forms.Submission;
import tocsin.server.forms.SubmissionSchema;
import tocsin.server.sessions.EndedSessionSchema;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.Retention;
import tocsin.storage.local.RetentionLimits;
import tocsin.storage.local.StoreSettings;

/// What people did, and what was gone, in [IncidentsFixtureGenerator]. Times are seconds from the
/// fixture's origin. `ReleasedKnownMembersTest` has the file `known-members`.
@ParameterizedClass
@EnumSource(value = Recording.class, from = "DIRECTORY_0_8_0")
final class ReleasedIncidentsTest {
  private static final Labels API_ERRORS =
      Labels.of("alertname", "ApiErrors", "pod", "a", "severity", "critical", "team", "shop");

  @Parameter private Recording recording;
  private DataFixture fixture;

  @BeforeEach
  void extract(@TempDir Path folder) throws IOException {
    fixture = recording.extract("-incidents", folder);
  }

  @Test
  void aGroupIsTaken() throws IOException {
    var groups = fixture.entries(TakingSchema.MAP);

    assertThat(groups.keySet())
        .extracting(key -> key.group(), key -> key.receiver())
        .containsExactly(tuple("{}:{alertname=\"ApiErrors\"}", "pager"));
    Taking taking = only(only(groups.values()).takings());
    assertThat(List.of(taking.by(), taking.comment(), taking.onCall(), taking.route()))
        .containsExactly(
            "ana", "Waiting for the database", "{}", "[[alertname], PT1S, PT2S, PT4H, [], []]");
    assertThat(List.of(taking.at(), taking.actedAt(), taking.until()))
        .map(fixture::second)
        .containsExactly(taken(), taken(), taken() + 86_400);
    assertThat(taking.teamLabels()).containsExactly("team");
    assertThat(taking.kinds()).containsExactly(API_ERRORS.without(List.of("pod")));
  }

  @Test
  void aNoteIsInItsMapAndInTheHistory() throws IOException {
    var note = only(fixture.entries(NoteSchema.MAP).values());

    assertThat(note.words()).isEqualTo("ana: It fails over");
    assertThat(List.of(note.at(), note.episode()))
        .map(fixture::second)
        .containsExactly(taken(), byRelease(203, 238));
    assertThat(note.common()).isEqualTo(API_ERRORS);
    assertThat(note.alerts()).containsExactly(API_ERRORS.fingerprint());
    assertThat(
            EventStore.read(fixture.data().resolve("history"))
                .oldest(EventQuery.ALL.kinds(Event.Kind.NOTE::equals)))
        .map(each -> Detail.of(each.event().description()))
        .containsExactly(new Detail.Quote("ana: It fails over"));
  }

  @Test
  void theFormOfTheNoteHasActed() throws IOException {
    assertThat(only(fixture.entries(SubmissionSchema.MAP).values()))
        .extracting(
            each -> fixture.second(each.at()),
            Submission::state,
            Submission::location,
            Submission::notice)
        .containsExactly(
            taken(),
            Submission.State.DONE,
            "./respond?alert=" + API_ERRORS.fingerprint(),
            "Added the note to 1 alert.");
  }

  @Test
  void aSessionHasEnded() throws IOException {
    assertThat(fixture.entries(EndedSessionSchema.MAP).values())
        .containsExactly(fixture.origin().plus(SESSION));
  }

  @Test
  void aPageByHandLastsForAWeek() throws IOException {
    Alert page = only(alerts("TocsinPage"));

    assertThat(page.labels().toMap())
        .containsAllEntriesOf(Map.of("from", "ana", "tocsin_receiver", "database"));
    assertThat(page.annotations().get("summary")).isEqualTo("Is the primary up?");
    assertThat(Duration.between(page.startsAt(), page.endsAt())).hasDays(7);
  }

  @Test
  void oneEventIsOpenAndAnotherIsResolved() throws IOException {
    assertThat(alerts("uptime"))
        .allSatisfy(alert ->
            assertThat(alert.labels().toMap())
                .containsAllEntriesOf(
                    Map.of("event_sender", "uptime", "instance", "probe-1", "team", "shop")))
        .extracting(
            alert -> alert.labels().get("dedup_key"),
            alert -> alert.annotations().get("summary"),
            alert -> Duration.between(alert.updatedAt(), alert.endsAt()).plusMinutes(1).toDays())
        .containsExactlyInAnyOrder(
            tuple("shop", "shop is down", 7L), tuple("blog", "blog is down", 0L));
  }

  @Test
  void theCriticalAlertOfACycleIsChosen() throws IOException {
    int chosen = byRelease(206, 245);
    var choices = fixture.entries(ChoiceSchema.MAP);

    assertThat(choices).containsOnlyKeys(only(alerts("PowerLost")).fingerprint());
    assertThat(only(choices.values()))
        .extracting(
            each -> fixture.second(each.startsAt()), each -> fixture.second(each.expiresAt()))
        .containsExactly(chosen, chosen + 8 * 86_400);
  }

  @Test
  void aHeartbeatHasFailed() throws IOException {
    assertThat(fixture.entries(HeartbeatSchema.MAP).entrySet())
        .extracting(Map.Entry::getKey, each -> each.getValue().lastPing().map(fixture::second))
        .containsExactlyInAnyOrder(
            tuple("backup", Optional.empty()),
            tuple("backup@failed", Optional.of(byRelease(207, 247))));
  }

  @Test
  void twoSourcesAreAbsentAndOneOfThemIsRetired() throws IOException {
    int lastSeen = byRelease(217, 254);
    var absences = fixture.entries(AbsenceSchema.MAP);
    var retirements = fixture.entries(RetirementSchema.MAP);

    assertThat(absences.values())
        .noneMatch(AbsenceSchema.Entry::hasEnded)
        .map(AbsenceSchema.Entry::absence)
        .extracting(
            each -> each.id(),
            each -> each.kind(),
            each -> each.subject(),
            each -> fixture.second(each.lastSeen()))
        .containsExactlyInAnyOrder(
            tuple("2cf8cd568687f79a", "source_silent", Labels.of("site", "ap"), lastSeen),
            tuple("da2c0156e89ed7b9", "source_silent", Labels.of("site", "us"), lastSeen));
    assertThat(retirements).containsOnlyKeys("da2c0156e89ed7b9");
    assertThat(only(retirements.values()))
        .extracting(RetirementSchema.Entry::absence, each -> fixture.second(each.at()))
        .containsExactly(absences.get("da2c0156e89ed7b9").absence(), byRelease(233, 269));
  }

  @Test
  void theStateOfAnAlertHasTheLabelsOfItsResult() throws IOException {
    assertThat(only(fixture.entries(RuleStateSchema.MAP).values()))
        .extracting(RuleAlert::labels, RuleAlert::result)
        .containsExactly(
            Labels.of("alertname", "Loaded", "cluster", "prod"), Labels.of("alertname", "Loaded"));
  }

  /// A backup leaves out the file `samples/retention`.
  @Test
  void theStoreKnowsWhoseSamplesItHasDeleted() throws IOException {
    Instant deletedThrough = firstSample(fixture.origin()).plus(BLOCK);
    var window = new Retention.Window("rules.yml;all;Monthly;0", List.of(), Duration.ofDays(30));
    StoreSettings settings = StoreSettings.of(fixture.data().resolve("samples"));

    try (var store =
        open(settings.withRetention(Duration.parse(byRelease("PT5H34M2S", "PT5H42M9S"))))) {
      Instant forgotten = deletedThrough.plus(window.reach());
      assertThat(store.retention().hasLostSamples(window, forgotten.minusSeconds(1)))
          .isEqualTo(!recording.isBackup());
      assertThat(store.retention().hasLostSamples(window, forgotten)).isFalse();
    }
    try (var store = open(settings.withRetention(RetentionLimits.NONE))) {
      assertThat(store.retention().time()).hasDays(recording.isBackup() ? 15 : 30);
    }
  }

  @Test
  void aResumedMemberRepeatsNoPage() throws Exception {
    try (var member =
        new ResumedMember(
            "fixture", fixture, Duration.ofSeconds(10), ALERTMANAGER, "{}", "groups: []")) {
      member.run(Map.of(), 400);

      assertThat(member.notifications())
          .filteredOn(each -> each.isFiring())
          .map(each -> each.groupLabels().get("alertname"))
          .doesNotContain("ApiErrors", "TocsinPage", "PowerLost", "UplinkDown", "uptime");
      assertThat(member.pipeline().views().alert(API_ERRORS.fingerprint())).isPresent();
    }
  }

  private int taken() {
    return byRelease(205, 243);
  }

  /// Earlier releases have no such fixture.
  private <T> T byRelease(T of080, T of090) {
    return recording.byRelease(of080, of080, of080, of080, of080, of090);
  }

  private static LocalStore open(StoreSettings settings) throws IOException {
    return LocalStore.open(settings, new PrometheusRegistry(), new Random(1));
  }

  private List<Alert> alerts(String name) throws IOException {
    return fixture.entries(AlertSchema.of(Duration.ofDays(1))).values().stream()
        .filter(alert -> alert.name().equals(name))
        .toList();
  }

  private static <T> T only(Collection<T> all) {
    assertThat(all).hasSize(1);
    return all.iterator().next();
  }
}
