package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.alert.Alert;
import tocsin.alerts.AlertSchema;
import tocsin.dispatch.GroupSchema;
import tocsin.durable.DiskThread;
import tocsin.durable.DurableLog;
import tocsin.history.DiskHistory;
import tocsin.history.Event;
import tocsin.history.HistorySettings;
import tocsin.incident.AckSchema;
import tocsin.incident.Acknowledgement;
import tocsin.incident.IncidentSchema;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.nflog.LogKey;
import tocsin.nflog.LogSchema;
import tocsin.notify.Claim;
import tocsin.notify.ClaimSchema;
import tocsin.notify.SenderStatusSchema;
import tocsin.outbox.OutboxEntry;
import tocsin.outbox.OutboxSchema;
import tocsin.outbox.PauseSchema;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.replica.MapSchema;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupSchema;
import tocsin.rules.RuleStateSchema;
import tocsin.rules.schedule.RuleMaps;
import tocsin.server.environment.DataFormat;
import tocsin.server.release.DataFixture.Source;
import tocsin.silence.Silence;
import tocsin.silence.SilenceSchema;
import tocsin.storage.head.Exemplars;
import tocsin.storage.ingest.IngestMetrics;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.ingest.RemoteWriteReceiver;
import tocsin.storage.ingest.WriteOutcome;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.match.ValueTest;
import tocsin.storage.remote.RemoteWriteMetrics;
import tocsin.storage.remote.RemoteWriteSettings;
import tocsin.storage.remote.RemoteWriteSink;
import tocsin.storage.remote.Transport;
import tocsin.testkit.SimLoop;

/// The data directories and backups of every release open with all that [DataFixtureGenerator] put
/// into them. Components run on a clock set to the moment the release stopped, so nothing has
/// expired. [ReleasedAdditionsTest] covers the kinds of data that 0.1.0 did not have.
final class ReleasedDataTest {
  private static final Duration RETENTION = Duration.ofDays(5);
  private static final Labels DISK_FULL = posted("DiskFull");
  private static final Labels THROTTLED = posted("Throttled");
  private static final Labels SHADOWED = posted("Shadowed");
  private static final Labels FROM_PEER = posted("FromPeer");
  private static final Labels RULE_FIRING = Labels.of("alertname", "RuleFiring");

  /// [ReleasedBacklogTest] and [ReleasedConfigurationTest] have their entries.
  private static final List<String> MAPS_OF_0_3_0 =
      List.of(
          "configs",
          "missed-incidents",
          "rule-rewinds",
          "rule-timelines",
          "rule-versions",
          "shadow-rules");

  /// [ReleasedLagTest] and [ReleasedOnCallTest] have their entries.
  private static final List<String> MAPS_OF_0_4_0 =
      List.of(
          "alert-holds",
          "heartbeats",
          "mute-exemptions",
          "on-call-announced",
          "on-call-calendars",
          "on-call-fetches",
          "on-call-overrides",
          "receipts",
          "rechecks",
          "rule-lags",
          "rule-ledger",
          "unnotified-incidents");

  /// [ReleasedMailTest] has its entries.
  private static final List<String> MAPS_OF_0_5_0 = List.of("deferred-recipients");

  /// [ReleasedRecoveryTest] has its entries.
  private static final List<String> MAPS_OF_0_6_0 = List.of("uptime");

  /// [ReleasedVariablesTest] has its entries.
  private static final List<String> MAPS_OF_0_7_0 = List.of("label-variables");

  /// [ReleasedIncidentsTest] has their entries.
  private static final List<String> MAPS_OF_0_8_0 =
      List.of(
          "absences",
          "cycle-choices",
          "ended-sessions",
          "form-submissions",
          "notes",
          "retirements",
          "taken-groups");

  /// [ReleasedEventsTest] has its entries.
  private static final List<String> MAPS_OF_0_9_0 = List.of("events");

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final DiskThread disk = new DiskThread("disk");
  private final Set<String> openedMaps = new HashSet<>();
  @TempDir private Path folder;
  private Source source;
  private Path data;
  private Instant origin;
  private SimLoop loop;

  private void extract(Source from) throws IOException {
    source = from;
    DataFixture fixture = DataFixture.extract(from, folder);
    data = fixture.data();
    origin = fixture.origin();
    loop = new SimLoop(fixture.stopped());
  }

  @AfterEach
  void close() {
    disk.close();
  }

  @ParameterizedTest
  @EnumSource
  void everyReplicatedMapHasItsEntries(Source from) throws Exception {
    extract(from);
    assertAlertMaps();
    assertDeliveryMaps();
    assertRuleMaps();
    // A member creates a directory for each of its maps, even an empty one.
    assertThat(data.resolve("state").toFile().list())
        .containsExactlyInAnyOrderElementsOf(
            Stream.concat(
                    expected(List.copyOf(openedMaps), ReleasedAdditionsTest.MAPS).stream(),
                    laterMaps())
                .toList());
  }

  private Stream<String> laterMaps() {
    return switch (source) {
      case DIRECTORY_0_1_0, DIRECTORY_0_2_0, BACKUP_0_2_0 -> Stream.of();
      case DIRECTORY_0_3_0, BACKUP_0_3_0 -> MAPS_OF_0_3_0.stream();
      case DIRECTORY_0_4_0, BACKUP_0_4_0 ->
          Stream.concat(MAPS_OF_0_3_0.stream(), MAPS_OF_0_4_0.stream());
      case DIRECTORY_0_5_0, BACKUP_0_5_0 ->
          Stream.of(MAPS_OF_0_3_0, MAPS_OF_0_4_0, MAPS_OF_0_5_0).flatMap(List::stream);
      case DIRECTORY_0_6_0, BACKUP_0_6_0 ->
          Stream.of(MAPS_OF_0_3_0, MAPS_OF_0_4_0, MAPS_OF_0_5_0, MAPS_OF_0_6_0)
              .flatMap(List::stream);
      case DIRECTORY_0_7_0, BACKUP_0_7_0 ->
          Stream.of(MAPS_OF_0_3_0, MAPS_OF_0_4_0, MAPS_OF_0_5_0, MAPS_OF_0_6_0, MAPS_OF_0_7_0)
              .flatMap(List::stream);
      case DIRECTORY_0_8_0, BACKUP_0_8_0 ->
          Stream.of(
                  MAPS_OF_0_3_0,
                  MAPS_OF_0_4_0,
                  MAPS_OF_0_5_0,
                  MAPS_OF_0_6_0,
                  MAPS_OF_0_7_0,
                  MAPS_OF_0_8_0)
              .flatMap(List::stream);
      case DIRECTORY_0_9_0, BACKUP_0_9_0 ->
          Stream.of(
                  MAPS_OF_0_3_0,
                  MAPS_OF_0_4_0,
                  MAPS_OF_0_5_0,
                  MAPS_OF_0_6_0,
                  MAPS_OF_0_7_0,
                  MAPS_OF_0_8_0,
                  MAPS_OF_0_9_0)
              .flatMap(List::stream);
    };
  }

  @Test
  void theCurrentFormatHasAFixture() throws IOException {
    extract(List.of(Source.values()).getLast());
    assertThat(data.resolve("format-version")).hasContent(String.valueOf(DataFormat.VERSION));
  }

  /// What every fixture has, and what those after 0.1.0 have as well.
  private <T> List<T> expected(List<T> inAll, List<T> inLater) {
    return source == Source.DIRECTORY_0_1_0
        ? inAll
        : Stream.concat(inAll.stream(), inLater.stream()).toList();
  }

  private void assertAlertMaps() {
    Instant end = origin.plus(Duration.ofDays(1));
    var alerts = open(AlertSchema.of(RETENTION)).values();
    assertThat(alerts)
        .extracting(Alert::labels)
        .containsExactlyInAnyOrderElementsOf(
            expected(
                List.of(DISK_FULL, THROTTLED, posted("Muted"), RULE_FIRING),
                List.of(SHADOWED, FROM_PEER)));
    assertThat(alerts)
        .extracting(Alert::labels, Alert::annotations, Alert::startsAt, Alert::endsAt)
        .contains(tuple(DISK_FULL, Labels.of("summary", "posted"), origin, end));
    var silences = open(SilenceSchema.of(RETENTION)).values();
    assertThat(silences)
        .extracting(Silence::createdBy)
        .containsExactlyInAnyOrderElementsOf(
            expected(List.of("ann"), List.of("carol", "dave", "dave")));
    assertThat(silences)
        .extracting(
            silence -> silence.matchers().toString(),
            Silence::endsAt,
            Silence::createdBy,
            Silence::comment)
        .contains(tuple("[alertname=~\"Mute.*\"]", end, "ann", "maintenance"));
    assertThat(open(AckSchema.of(RETENTION)).get(DISK_FULL.fingerprint()))
        .extracting(
            Acknowledgement::episode,
            Acknowledgement::by,
            Acknowledgement::comment,
            Acknowledgement::withdrawn)
        .containsExactly(origin, "bob", "on it", false);
    assertThat(open(IncidentSchema.of(RETENTION)).values())
        .flatExtracting(incident -> incident.since().keySet())
        .containsExactlyInAnyOrderElementsOf(
            expected(
                List.of(DISK_FULL.fingerprint(), RULE_FIRING.fingerprint()),
                List.of(SHADOWED.fingerprint(), FROM_PEER.fingerprint())));
    var groups = open(GroupSchema.MAP);
    assertThat(groups.keySet())
        .extracting(key -> key.receiver() + " " + key.labels().get("alertname"))
        .containsExactlyInAnyOrderElementsOf(
            expected(
                List.of("pager DiskFull", "pager Muted", "pager RuleFiring", "chat Throttled"),
                List.of("pager Shadowed", "pager FromPeer")));
    assertThat(groups.values())
        .allSatisfy(group ->
            assertThat(group.nextFlush())
                .isBetween(loop.now(), loop.now().plus(Duration.ofMinutes(5))));
  }

  private void assertDeliveryMaps() {
    var delivered = new LogKey("{}:{alertname=\"DiskFull\"}", "pager", "webhook", 0);
    var notifications = open(LogSchema.MAP);
    assertThat(notifications.values())
        .flatExtracting(entry -> entry.latest().firing())
        .containsExactlyInAnyOrderElementsOf(
            expected(List.of(DISK_FULL, RULE_FIRING), List.of(SHADOWED, FROM_PEER)).stream()
                .map(Labels::fingerprint)
                .toList())
        .hasSameSizeAs(notifications.values());
    assertThat(notifications.get(delivered).latest().firing())
        .containsExactly(DISK_FULL.fingerprint());
    var leases = open(ClaimSchema.MAP);
    assertThat(leases).containsKey(delivered);
    assertThat(leases.values())
        .extracting(Claim::holder)
        .containsExactlyInAnyOrderElementsOf(
            expected(List.of("fixture", "fixture", "fixture"), List.of("fixture", "peer")));
    assertThat(open(SenderStatusSchema.MAP).get("fixture").since()).isBetween(origin, loop.now());
    var outbox = new HashMap<>(open(OutboxSchema.MAP));
    if (source == Source.DIRECTORY_0_9_0 || source == Source.BACKUP_0_9_0) {
      // In this recording, the page after shadow mode had to wait before it was delivered.
      assertThat(outbox.remove(new LogKey("{}:{alertname=\"Shadowed\"}", "pager", "webhook", 0)))
          .extracting(OutboxEntry::state, OutboxEntry::attempts, OutboxEntry::cause)
          .containsExactly(OutboxEntry.State.SETTLED, 0, "queued");
    }
    assertThat(outbox.values())
        .extracting(
            OutboxEntry::state, OutboxEntry::attempts, OutboxEntry::firing, OutboxEntry::cause)
        .containsExactly(
            tuple(
                OutboxEntry.State.PENDING,
                1,
                Set.of(THROTTLED.fingerprint()),
                "unexpected status code 429"));
    assertThat(open(PauseSchema.MAP).entrySet())
        .singleElement()
        .satisfies(pause -> {
          assertThat(pause.getKey().receiver()).isEqualTo("chat");
          assertThat(pause.getValue().until())
              .isEqualTo(pause.getValue().at().plus(Duration.ofMinutes(10)));
        });
  }

  private void assertRuleMaps() {
    assertThat(open(RuleStateSchema.MAP).values())
        .extracting(
            alert -> alert.labels().get("alertname"),
            RuleAlert::value,
            alert -> alert.state().orElseThrow().getClass())
        .containsExactlyInAnyOrder(
            tuple("RuleFiring", 7.0, AlertState.Firing.class),
            tuple("RulePending", 8.0, AlertState.Pending.class));
    var checkpoints = open(RuleGroupSchema.MAP);
    assertThat(checkpoints).hasSize(2);
    assertThat(checkpoints.values())
        .allSatisfy(checkpoint -> assertThat(checkpoint.slot()).isBetween(origin, loop.now()));
    assertThat(checkpoints.values())
        .extracting(checkpoint -> checkpoint.rules().size())
        .containsExactlyInAnyOrder(1, 2);
    MapSchema<?, ?> assignments =
        RuleMaps.schemas().stream()
            .filter(schema -> schema.name().equals("rule-places"))
            .findFirst()
            .orElseThrow();
    Object assignment = open(assignments).get("rules.yml;exported");
    assertThat(assignment).hasFieldOrPropertyWithValue("member", "fixture");
  }

  @ParameterizedTest
  @EnumSource
  void historyHasItsEvents(Source from) throws Exception {
    extract(from);
    try (var history =
        new DiskHistory(data.resolve("history"), HistorySettings.standalone(1 << 20), registry)) {
      List<Event> events = history.find(_ -> true, 100);
      assertThat(kinds(events, DISK_FULL))
          .containsExactly("received", "grouped", "claimed", "delivered", "acknowledged");
      assertThat(kinds(events, RULE_FIRING))
          .containsExactly("received", "grouped", "claimed", "delivered");
      assertThat(kinds(events, THROTTLED))
          .containsExactly("received", "grouped", "claimed", "retried");
      assertThat(kinds(events, posted("Muted"))).containsExactly("received", "grouped", "silenced");
      assertThat(events)
          .extracting(Event::receiver, Event::detail)
          .contains(tuple("chat/webhook[0]", "unexpected status code 429"));
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "DIRECTORY.*")
  void samplesAreReadFromBlocksSnapshotAndWal(Source from) throws Exception {
    extract(from);
    // Without the checkpoint, a fallback to WAL replay cannot hide an unreadable snapshot.
    Files.delete(data.resolve("samples/wal/checkpoint.00000000/00000000"));
    assertSamples(true);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "DIRECTORY.*")
  void samplesAreReadFromBlocksCheckpointAndWal(Source from) throws Exception {
    extract(from);
    Files.delete(data.resolve("samples/head_image"));
    assertSamples(true);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "BACKUP.*")
  void samplesAreRestored(Source from) throws Exception {
    extract(from);
    assertSamples(false);
  }

  private void assertSamples(boolean withExemplars) throws Exception {
    try (var store =
        LocalStore.open(StoreSettings.of(data.resolve("samples")), registry, new Random(1))) {
      assertThat(store.blocks()).isNotEmpty();
      assertThat(samples(store, "fixture_gauge", origin))
          .isEqualTo(
              IntStream.rangeClosed(-960, 0).mapToObj(i -> 15 * i + "=" + 15.0 * i).toList());
      assertThat(samples(store, "fixture_deleted", origin)).containsExactly("0=0.0");
      assertThat(samples(store, "fixture_histogram", origin))
          .containsExactly("-14400=3.0/2.5", "0=3.0/2.5");
      assertThat(samples(store, "fixture_wal_only", origin)).containsExactly("-60=1.0", "0=2.0");
      assertThat(
              store
                  .exemplars()
                  .find(List.of(ValueTest.of(named("fixture_gauge"))), 0, Long.MAX_VALUE))
          .flatExtracting(Exemplars.OfSeries::exemplars)
          .isEqualTo(
              withExemplars
                  ? List.of(
                      new Exemplars.Exemplar(
                          Labels.of("trace_id", "abc"), 0.5, origin.toEpochMilli()))
                  : List.of());
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "DIRECTORY.*")
  void remoteWriteQueueIsDelivered(Source from) throws Exception {
    extract(from);
    try (var target =
        LocalStore.open(StoreSettings.of(data.resolveSibling("target")), registry, new Random(1))) {
      var receiver =
          new RemoteWriteReceiver(
              target,
              loop::now,
              new IngestMetrics(registry),
              new Metadata(MemoryBudget.unlimited()));
      Transport transport =
          (_, _, body, _) -> {
            var snappy = new SnappyJavaDecompressor();
            byte[] message = new byte[snappy.getUncompressedLength(body, 0)];
            snappy.decompress(body, 0, body.length, message, 0, message.length);
            assertThat(receiver.writeV1(message)).isInstanceOf(WriteOutcome.Written.class);
            return new Transport.Answer(204, "", "", new byte[0]);
          };
      Path queue = data.resolve("remote-write/central");
      var records = new ArrayList<byte[]>();
      DurableLog.checkFormat(queue, records::add);
      try (var _ =
          RemoteWriteSink.start(
              RemoteWriteSettings.of("central", URI.create("http://central.example")),
              DurableLog.open(queue, disk),
              loop,
              Runnable::run,
              transport,
              new RemoteWriteMetrics(registry))) {
        loop.settle();
      }
      assertThat(samples(target, "fixture_exported", origin))
          .hasSizeGreaterThan(3)
          .hasSameSizeAs(records)
          .allMatch(sample -> sample.endsWith("=42.0"));
    }
  }

  /// Runs on the system clock, so it asserts only what does not expire.
  @ParameterizedTest
  @EnumSource
  @Tag("long")
  void aMemberStartsAndOpensEveryMap(Source from) throws Exception {
    extract(from);
    try (var member = new InProcessMember()) {
      member.start(data);
      assertThat(
              member.get(
                  "/api/v1/query?query=count_over_time(fixture_gauge%5B5h%5D)&time=" + origin))
          .contains("\"961\"");
      assertThat(member.get("/metrics")).doesNotContain("reason=\"recovery\"");
      if (from != Source.DIRECTORY_0_1_0) {
        assertThat(member.get("/notebooks")).contains("Concurrent");
        assertThat(member.get("/api/tocsin/v1/recurring-silences")).contains("nightly");
      }
      JsonNode maps =
          new ObjectMapper().readTree(member.get("/api/tocsin/v1/cluster")).path("maps");
      assertThat(maps.valueStream().map(map -> map.path("name").asText()))
          .containsExactlyInAnyOrder(data.resolve("state").toFile().list())
          .as("DataFormat checks every map that a member opens")
          .containsExactlyInAnyOrderElementsOf(
              DataFormat.maps().stream().map(MapSchema::name).toList());
    }
    assertThat(data.resolve("format-version")).hasContent(String.valueOf(DataFormat.VERSION));
  }

  private <K, V> Map<K, V> open(MapSchema<K, V> schema) {
    openedMaps.add(schema.name());
    return StoredMap.read(data, schema, disk, loop);
  }

  /// Each sample as `seconds from the origin=value`, or `=count/sum` for a histogram.
  static List<String> samples(LocalStore store, String metric, Instant origin)
      throws SourceException {
    var buffer = new SampleBuffer();
    try (var selector = store.prepare(named(metric))) {
      for (var series : selector.select(0, Long.MAX_VALUE).series()) {
        series.read(0, Long.MAX_VALUE, buffer);
      }
    }
    var samples = new ArrayList<String>();
    for (int i = 0; i < buffer.size(); i++) {
      var histogram = buffer.histogram(i);
      String value =
          histogram == null
              ? String.valueOf(buffer.value(i))
              : histogram.count() + "/" + histogram.sum();
      samples.add((buffer.timestamp(i) - origin.toEpochMilli()) / 1000 + "=" + value);
    }
    return samples;
  }

  private static List<String> kinds(List<Event> events, Labels alert) {
    return events.stream()
        .filter(event -> event.alerts().contains(alert.fingerprint()))
        .map(event -> event.kind().word())
        .toList();
  }

  private static List<Matcher> named(String metric) {
    return List.of(Matcher.promql(MatchType.MATCHES, "__name__", metric));
  }

  static Labels posted(String name) {
    return Labels.of("alertname", name, "site", "Zürich");
  }
}
