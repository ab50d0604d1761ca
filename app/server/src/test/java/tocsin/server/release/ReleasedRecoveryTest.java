package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static tocsin.server.release.RecoveryFixtureGenerator.ALERTMANAGER;
import static tocsin.server.release.RecoveryFixtureGenerator.BLOCK;
import static tocsin.server.release.RecoveryFixtureGenerator.TOCSIN;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.detail.Detail;
import tocsin.history.detail.Detail.Attempt.Trigger;
import tocsin.incident.continuity.Continuity.Evidence;
import tocsin.incident.continuity.UptimeSchema;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.server.files.RestoreMarker;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.local.BlockDamage;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;

/// What a release knew of a restore and of damaged blocks is read and acted on.
/// [RecoveryFixtureGenerator] has the story.
@ParameterizedClass
@EnumSource(value = Recording.class, from = "DIRECTORY_0_6_0")
final class ReleasedRecoveryTest {
  private static final Duration DOWNTIME = Duration.ofSeconds(10);

  @Parameter private Recording recording;
  private DataFixture fixture;

  @BeforeEach
  void extract(@TempDir Path folder) throws IOException {
    fixture = recording.extract("-recovery", folder);
  }

  /// When the release took the backup from which it was restored. Those before 0.6.0 have no such
  /// fixture.
  private Instant backup() {
    return Instant.parse(
        recording.byRelease(
            "",
            "",
            "2027-01-04T05:39:16Z",
            "2027-01-05T18:39:00Z",
            "2027-01-08T21:21:53Z",
            "2027-01-10T03:40:43Z"));
  }

  /// The marker of a restored fixture is that of this version's restore.
  @Test
  void theMarkerHasTheTimeOfTheLastRestoredBackup() throws IOException {
    Instant marked = RestoreMarker.read(fixture.data()).orElseThrow();
    if (recording.isBackup()) {
      assertThat(marked).isBetween(fixture.stopped().minusSeconds(30), fixture.stopped());
    } else {
      assertThat(marked).isEqualTo(backup());
    }
  }

  @Test
  void theSecondPeriodOfUptimeBeganWithTheRestore() throws IOException {
    int firstStart = recording.byRelease(0, 0, 8, 3, 2, 8);
    assertThat(new TreeMap<>(fixture.entries(UptimeSchema.MAP)).entrySet())
        .extracting(
            each -> fixture.second(each.getKey()),
            each -> fixture.second(each.getValue().end()),
            each -> each.getValue().backup())
        .containsExactly(
            tuple(firstStart, firstStart, Optional.empty()),
            tuple(
                recording.byRelease(0, 0, 32, 13, 10, 34),
                recording.byRelease(0, 0, 156, 135, 130, 162),
                Optional.of(backup())));
  }

  /// Both come with a later start, but only one was last heard of before the restore.
  @Test
  void onlyTheAlertThatWasAbsentSinceTheRestoreBeginsANewIncident() throws Exception {
    try (var member =
        new ResumedMember("fixture", fixture, DOWNTIME, ALERTMANAGER, TOCSIN, "groups: []")) {
      Instant now = fixture.stopped();
      var _ = member.pipeline().put(List.of(posted("Absent", now), posted("Returned", now)));
      member.run(Map.of(), fixture.second(now) + 60);

      assertThat(member.notifications())
          .flatExtracting(Notification::alerts)
          .map(Alert::name)
          .containsExactly("Absent");
    }
  }

  @Test
  void newIncidentsKeepTheirEvidence() throws IOException {
    assertThat(events(Event.Kind.UPDATED))
        .filteredOn(event -> event.description() instanceof Detail.Refired)
        .extracting(Event::alerts, Event::description)
        .containsExactly(
            tuple(List.of(named("Returned").fingerprint()), new Detail.Refired(Evidence.RESTORE)),
            tuple(
                List.of(named("Acknowledged").fingerprint()),
                new Detail.Refired(Evidence.ACKNOWLEDGED)));
    assertThat(Evidence.values())
        .as("the names that the release stores in other cases")
        .extracting(Evidence::name)
        .contains("HELD_IN_BACKUP", "OUTAGE", "END_FLUSHED");
  }

  @Test
  void attemptsKeepTheirReasonsToSend() throws IOException {
    assertThat(events(Event.Kind.CLAIMED))
        .map(event -> (Detail.Attempt) event.description())
        .extracting(Detail.Attempt::trigger, Detail.Attempt::why)
        .containsOnly(
            tuple(Trigger.FIRST, "first notification"),
            tuple(Trigger.REPEAT, "repeat interval elapsed"),
            tuple(Trigger.NEW_ALERTS, "new alerts added"),
            tuple(Trigger.RESOLVED_ALERTS, "some alerts resolved"),
            tuple(Trigger.RESOLVED_ALERTS, "all alerts resolved"));
  }

  @Test
  void oneDeliveryKeepsItsTemplateError() throws IOException {
    assertThat(events(Event.Kind.DELIVERED))
        .extracting(Event::receiver, event -> ((Detail.Sent) event.description()).templateError())
        .containsOnly(
            tuple("pager/webhook[0]", ""),
            tuple(
                "degraded/webhook[0]",
                "template: :1:3: executing \"\" at <index .Alerts 7>: error calling"
                    + " index: index out of range: 7"));
  }

  @Test
  void theMarkedBlockIsKnownAsDamagedAndItsIntactSeriesIsRead() throws Exception {
    Instant start = RecoveryFixtureGenerator.firstSample(fixture.origin()).plus(BLOCK);
    int samples = (int) Duration.between(start, fixture.origin()).toMinutes() + 1;
    // The store would mark the block again.
    List<String> marked =
        list(samples()).stream()
            .filter(block -> Files.exists(block.resolve("damaged")))
            .map(block -> block.getFileName().toString())
            .toList();
    assertThat(marked).hasSize(1);

    try (LocalStore store = openStore()) {
      assertThat(store.replica().integrity().damaged())
          .extracting(BlockDamage::block, BlockDamage::minTime, BlockDamage::partlyReadable)
          .containsExactly(tuple(marked.getFirst(), start.toEpochMilli(), true));
      assertThat(ReleasedDataTest.samples(store, "fixture_intact", fixture.origin()))
          .hasSize(samples);
      assertThat(ReleasedDataTest.samples(store, "fixture_damaged", fixture.origin()))
          .hasSize(samples - (int) BLOCK.toMinutes());
    }
  }

  @Test
  void theBlockThatWasSetAsideStaysInTheDirectoryAndIsNotInABackup() throws Exception {
    openStore().close();

    Path aside = samples().resolve("damaged");
    if (recording.isBackup()) {
      assertThat(aside).doesNotExist();
    } else {
      assertThat(list(aside))
          .map(block -> BlockMeta.read(block).minTime())
          .containsExactly(RecoveryFixtureGenerator.firstSample(fixture.origin()).toEpochMilli());
    }
  }

  private Path samples() {
    return fixture.data().resolve("samples");
  }

  private LocalStore openStore() throws IOException {
    return LocalStore.open(StoreSettings.of(samples()), new PrometheusRegistry(), new Random(1));
  }

  private static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    }
  }

  private List<Event> events(Event.Kind kind) throws IOException {
    return EventStore.read(fixture.data().resolve("history"))
        .oldest(EventQuery.ALL.kinds(kind::equals))
        .map(each -> each.event())
        .toList();
  }

  private static Alert posted(String name, Instant start) {
    return new Alert(
        named(name),
        Labels.EMPTY,
        start,
        start.plus(Duration.ofHours(1)),
        start.plusSeconds(1),
        "",
        false);
  }

  private static Labels named(String alert) {
    return Labels.of("alertname", alert);
  }
}
