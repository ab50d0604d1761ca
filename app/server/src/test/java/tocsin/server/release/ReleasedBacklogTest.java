package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.release.BacklogFixtureGenerator.LOADS;
import static tocsin.server.release.BacklogFixtureGenerator.STALL;
import static tocsin.server.release.DataFixture.INTERVAL;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.alert.Alert;
import tocsin.alerts.AlertSchema;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.replica.FieldReader;
import tocsin.rules.replicated.LedgerEntry;
import tocsin.rules.replicated.LedgerSchema;
import tocsin.server.release.DataFixture.BacklogSource;

/// A member that a release left in the middle of a backlog is continued without a lost or repeated
/// notification. [BacklogFixtureGenerator] has the story of each alert.
///
/// Times are seconds from the fixture's origin. Those that an evaluation set are rounded down to
/// the group's interval. The first tests decode the released bytes themselves, so they show what
/// the fixture has even when this version keeps other state.
@ParameterizedClass
@EnumSource(BacklogSource.class)
final class ReleasedBacklogTest {
  private static final Duration DOWNTIME = Duration.ofSeconds(10);
  private static final int TOLERANCE = 300;

  /// The first evaluation at which the window of `Held` has no sample.
  private static final int HELD_END = STALL - 1 + 10;

  @Parameter private BacklogSource source;
  private DataFixture fixture;

  @BeforeEach
  void extract(@TempDir Path folder) throws IOException {
    fixture = DataFixture.extract(source, folder);
  }

  @Test
  void theFixtureHasAHeldAlertAndANotifiedIncident() throws IOException {
    switch (source) {
      case DIRECTORY_0_3_0, BACKUP_0_3_0 -> assertTimelines();
      case DIRECTORY_0_4_0,
          BACKUP_0_4_0,
          DIRECTORY_0_5_0,
          BACKUP_0_5_0,
          DIRECTORY_0_6_0,
          BACKUP_0_6_0,
          DIRECTORY_0_7_0,
          BACKUP_0_7_0,
          DIRECTORY_0_8_0,
          BACKUP_0_8_0,
          DIRECTORY_0_9_0,
          BACKUP_0_9_0 ->
          assertLedger();
    }
  }

  /// Since 0.4.0, holds and notified incidents are in the ledger.
  private void assertLedger() throws IOException {
    assertThat(ledgerEntry("Held").status())
        .isInstanceOfSatisfying(
            LedgerEntry.Held.class,
            held ->
                assertThat(fixture.second(held.end()))
                    .isBetween(HELD_END, HELD_END + INTERVAL - 1));
    LedgerEntry notified = ledgerEntry("Notified");
    assertThat(notified.status())
        .isInstanceOfSatisfying(
            LedgerEntry.Closed.class,
            closed ->
                assertThat(fixture.span(notified.start(), closed.end())).isEqualTo("20 to 30"));
  }

  private LedgerEntry ledgerEntry(String alert) throws IOException {
    List<LedgerEntry> entries =
        fixture.entries(LedgerSchema.MAP).entrySet().stream()
            .filter(each -> each.getKey().alert().alert().toString().equals(fingerprint(alert)))
            .map(Map.Entry::getValue)
            .toList();
    assertThat(entries).as("ledger entries of %s", alert).hasSize(1);
    return entries.getFirst();
  }

  private void assertTimelines() throws IOException {
    Map<String, byte[]> timelines = StoredMap.bytes(fixture.data(), "rule-timelines");

    FieldReader held = timeline(timelines, "Held");
    assertThat(held.flag()).as("has a hold").isTrue();
    assertThat(fixture.second(held.instant())).isBetween(HELD_END, HELD_END + INTERVAL - 1);

    FieldReader notified = timeline(timelines, "Notified");
    assertThat(notified.flag()).as("has a hold").isFalse();
    assertThat(notified.number()).as("episodes").isOne();
    assertThat(fixture.evaluation(notified.instant())).isEqualTo(20);
    assertThat(notified.flag()).as("has fired").isTrue();
    assertThat(fixture.span(notified.instant(), notified.instant())).isEqualTo("20 to 30");
    assertThat(notified.number()).as("notified incidents").isOne();
    assertThat(fixture.span(notified.instant(), notified.instant())).isEqualTo("20 to 30");
  }

  @Test
  void theFixtureHasAPendingRewindThatHasFoundNothingYet() throws IOException {
    var status = new FieldReader(StoredMap.bytes(fixture.data(), "rule-rewinds").get("fixture"), 1);
    assertThat(status.flag()).as("has a pending rewind").isTrue();
    assertThat(fixture.second(status.instant())).isBetween(0, STALL);
    assertThat(StoredMap.bytes(fixture.data(), "rule-versions")).containsKey("rules.yml;late");
    assertThat(StoredMap.bytes(fixture.data(), "rule-timelines").keySet())
        .noneMatch(key -> key.startsWith(fingerprint("Rewound")));
  }

  @Test
  void theFixtureHasTwoMissedIncidents() throws IOException {
    var incidents = new ArrayList<String>();
    for (byte[] value : StoredMap.bytes(fixture.data(), "missed-incidents").values()) {
      var fields = new FieldReader(value, 1);
      Alert alert = AlertSchema.of(Duration.ZERO).values().decode(fields.block());
      incidents.add(
          alert.name()
              + " "
              + fixture.span(alert.startsAt(), alert.endsAt())
              + " "
              + fields.text());
    }
    assertThat(incidents)
        .containsExactlyInAnyOrder("Missed 16 to 24 FIRING", "Missed 32 to 40 WAITING");
  }

  @Test
  void everyIncidentIsNotifiedOnceWithItsTimesWhenTheSendersRecover() throws Exception {
    try (ResumedMember member = resume("fixture")) {
      member.run(LOADS, 200);

      assertAlertsContinue(member);
      assertThat(member.pages("Rewound")).containsExactly("firing from 20", "resolved 20 to 36");
      assertThat(ReleasedDataTest.samples(member.store(), "rewound_copy", fixture.origin()))
          .as("the corrected recording rule")
          .filteredOn(sample -> sample.endsWith("=1.0"))
          .hasSize((36 - 20) / INTERVAL);
    }
  }

  /// A copied or restored directory gets a new name. This leaves out `Rewound`, whose input is
  /// recorded: only the member that left a rewind of a recording rule repeats it.
  @Test
  void aMemberWithAnotherNameTakesTheAlertsOver() throws Exception {
    try (ResumedMember member = resume("restored")) {
      member.run(LOADS, 200);
      assertAlertsContinue(member);
    }
  }

  private void assertAlertsContinue(ResumedMember member) {
    assertThat(member.pages("Missed"))
        .containsExactly(
            "firing from 16", "resolved 16 to 24", "firing from 32", "resolved 32 to 40");
    assertThat(member.pages("Notified")).isEmpty();
    assertThat(member.pages("Held")).isEmpty();
    // It became pending with its first sample, and has `for: 3m`.
    assertThat(member.pages("Pending")).containsExactly("firing from 180");
  }

  /// No further late sample arrives, so only the stored rewind can find the incident.
  @Test
  void theRewindRunsAndTheHoldEndsWhenTheSendersStayAway() throws Exception {
    try (ResumedMember member = resume("fixture")) {
      member.run(Map.of(), HELD_END + TOLERANCE - INTERVAL);
      assertThat(member.pages("Rewound")).containsExactly("firing from 20", "resolved 20 to 36");
      assertThat(member.pages("Held")).isEmpty();

      // Downtime may start the tolerance again.
      member.run(Map.of(), fixture.second(fixture.stopped().plus(DOWNTIME)) + TOLERANCE + 30);
      assertThat(member.notifications())
          .flatExtracting(Notification::alerts)
          .filteredOn(alert -> alert.name().equals("Held"))
          .singleElement()
          .satisfies(alert -> {
            assertThat(fixture.evaluation(alert.startsAt())).isZero();
            assertThat(fixture.second(alert.endsAt())).isBetween(HELD_END, HELD_END + INTERVAL - 1);
          });
    }
  }

  private ResumedMember resume(String name) throws IOException {
    return new ResumedMember(
        name,
        fixture,
        DOWNTIME,
        BacklogFixtureGenerator.ALERTMANAGER,
        "{}",
        BacklogFixtureGenerator.RULES);
  }

  private static FieldReader timeline(Map<String, byte[]> timelines, String alert) {
    List<String> keys =
        timelines.keySet().stream().filter(key -> key.startsWith(fingerprint(alert))).toList();
    assertThat(keys).as("timelines of %s", alert).hasSize(1);
    return new FieldReader(timelines.get(keys.getFirst()), 1);
  }

  private static String fingerprint(String alert) {
    return Labels.of("alertname", alert).fingerprint().toString();
  }
}
