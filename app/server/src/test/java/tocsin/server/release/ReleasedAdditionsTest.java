package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.InstanceOfAssertFactories.LIST;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static tocsin.server.release.ReleasedDataTest.posted;
import static tocsin.server.release.ReleasedDataTest.samples;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import tocsin.alert.Alert;
import tocsin.alerts.AlertSchema;
import tocsin.cluster.PeerChannel;
import tocsin.config.ScheduleSyntax;
import tocsin.durable.DiskThread;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.StoredEvent;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.nflog.LogKey;
import tocsin.replica.MapSchema;
import tocsin.server.environment.DataFormat;
import tocsin.server.migration.AlertmanagerImport;
import tocsin.server.migration.ImportedEntry;
import tocsin.server.migration.ImportedLogSchema;
import tocsin.server.notebooks.Notebook;
import tocsin.server.notebooks.Notebook.Cell;
import tocsin.server.notebooks.Notebook.CellKind;
import tocsin.server.notebooks.NotebookSchema;
import tocsin.server.notebooks.Revision;
import tocsin.server.release.DataFixture.Source;
import tocsin.server.shadow.Observation;
import tocsin.server.shadow.ObservationSchema;
import tocsin.silence.RecurringEntry;
import tocsin.silence.RecurringEntry.Status;
import tocsin.silence.RecurringSchema;
import tocsin.silence.RecurringSilence;
import tocsin.silence.Silence;
import tocsin.silence.SilenceSchema;
import tocsin.storage.ha.Election;
import tocsin.storage.ha.ElectionSchema;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.replication.ReplicationSettings;
import tocsin.storage.replication.SampleReplication;
import tocsin.testkit.SimLoop;

/// The kinds of data that 0.2.0 added, in its data directory and in its backup. The times, IDs and
/// hashes are those that the release wrote, and the clock is set to the moment it stopped.
final class ReleasedAdditionsTest {
  /// The replicated maps that 0.2.0 added.
  static final List<String> MAPS =
      List.of(
          "ha-elections",
          "imported-nflog",
          "notebooks",
          "recurring-silences",
          "rule-assignments",
          "rule-checkpoints",
          "rule-members",
          "shadow");

  private static final String ALERTING = "rules.yml;alerting";
  private static final String EXPORTED = "rules.yml;exported";
  private static final long ALERTING_HASH = 5484056287068583443L;
  private static final long EXPORTED_HASH = 4852333651211476830L;
  private static final Duration RETENTION = Duration.ofDays(5);
  private static final List<Matcher> DATABASES =
      List.of(
          Matcher.of(MatchType.EQUAL, "job", "db"),
          Matcher.of(MatchType.NOT_MATCHES, "env", "dev.*"));

  @Nested
  final class InBackup extends Contents {
    InBackup() {
      super(Source.BACKUP_0_2_0);
    }
  }

  @Nested
  final class InDirectory extends Contents {
    InDirectory() {
      super(Source.DIRECTORY_0_2_0);
    }

    @Test
    void alertmanagerFilesAreNotImportedAgain() throws IOException {
      assertThat(AlertmanagerImport.read(fixture.data())).isEmpty();
      Files.delete(fixture.data().resolve("alertmanager-imported"));
      assertThat(AlertmanagerImport.read(fixture.data())).isPresent();
    }

    /// Unreadable state would be rebuilt without an error, so this looks at the fields.
    @Test
    void sampleReplicationState() throws IOException {
      var none = new NoPeers();
      try (var store = openStore();
          var replication =
              SampleReplication.start(
                  store,
                  new SampleReplication.Peers("fixture", none, none, false),
                  ReplicationSettings.withCopyRate(0),
                  InstantSource.fixed(fixture.stopped()),
                  new Random(1),
                  new PrometheusRegistry())) {
        assertThat(replication)
            .extracting("local.deletions.applied", LIST)
            .extracting("id", "matchers", "from", "to")
            .containsExactly(
                tuple(
                    0xd003f7dccfe12619L,
                    List.of(Matcher.promql(MatchType.EQUAL, "__name__", "fixture_deleted")),
                    Long.MIN_VALUE,
                    fixture.origin().minusSeconds(1).toEpochMilli()));
        assertThat(replication)
            .extracting("local.progress.cursors", MAP)
            .containsOnlyKeys("peer")
            .extractingByKey("peer")
            .extracting("storeId", "time", "activeSeconds")
            .containsExactly(0x484e25426c67b582L, millis("20:30:39.109"), 2L);
        assertThat(replication)
            .extracting("local.arrivals.storeId", "local.arrivals.activeSeconds")
            .containsExactly(0x65f72ba3e7e68308L, 5L);
        // A start replaces the newest entries with one for the saved lower bound.
        assertThat(replication)
            .extracting("local.arrivals.entries", LIST)
            .extracting("time", "oldest")
            .containsExactly(
                tuple(millis("20:28:02.647"), millis("16:27:51.000")),
                tuple(millis("20:33:51.023"), millis("20:25:51.000")));
      }
    }
  }

  /// What both the directory and the backup have.
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  abstract static class Contents {
    private final Source source;
    private final DiskThread disk = new DiskThread("disk");
    DataFixture fixture;

    Contents(Source source) {
      this.source = source;
    }

    @BeforeAll
    void extract(@TempDir Path folder) throws IOException {
      fixture = DataFixture.extract(source, folder);
    }

    @AfterAll
    void close() {
      disk.close();
    }

    @Test
    void elections() {
      assertThat(open(ElectionSchema.MAP))
          .containsOnly(entry("{cluster=\"eu\"}", new Election(2, "b", at("20:30:28.616726524"))));
    }

    @Test
    void importedNotificationLog() {
      Instant sent = at("20:27:53.399031912");
      assertThat(open(ImportedLogSchema.MAP))
          .containsOnly(
              entry(
                  new LogKey("{}:{alertname=\"Imported\"}", "pager", "webhook", 0),
                  new ImportedEntry(
                      sent,
                      Set.of(importedHash("firing")),
                      Set.of(importedHash("resolved")),
                      Map.of(),
                      sent.plus(Duration.ofHours(8)))));
    }

    private static long importedHash(String state) {
      return ImportedEntry.hash(Labels.of("alertname", "Imported", "state", state));
    }

    @Test
    void shadowObservations() {
      String copied = "{alertname=\"Copied\", n=\"1\"}";
      String shadowed = "{alertname=\"Shadowed\", site=\"Zürich\"}";
      assertThat(open(ObservationSchema.MAP))
          .containsOnly(
              entry(
                  "b48a3332-ca77-4996-be05-7ce6066fbd0d",
                  new Observation(
                      true,
                      at("20:28:02.116460183"),
                      "pager",
                      "{}:{alertname=\"Copied\"}",
                      2,
                      1,
                      3,
                      -8343414103266504054L,
                      copied,
                      "Tocsin had not received " + copied)),
              entry(
                  "fa3c68db-12d7-40bf-af8d-3498b52a8d22",
                  new Observation(
                      false,
                      at("20:28:01.568516566"),
                      "pager",
                      "{}:{alertname=\"Shadowed\"}",
                      1,
                      0,
                      0,
                      8997669556568878778L,
                      shadowed,
                      "Alertmanager did not have " + shadowed)));
    }

    @Test
    void notebooksWithAConflictAndADeletion() {
      var full =
          new Notebook(
              "Zürich",
              "2h",
              "2026-01-02T03:04:05Z",
              "central",
              "fixture_gauge",
              "2026-01-02T03:00:00Z",
              List.of(
                  new Cell(CellKind.TEXT, "*notes*"),
                  new Cell(CellKind.GRAPH, "up"),
                  new Cell(CellKind.THRESHOLD, "up<1"),
                  new Cell(CellKind.TABLE, "sum(up)")));
      var concurrent =
          new Notebook(
              "Concurrent", "1h", "", "", "", "", List.of(new Cell(CellKind.TEXT, "other")));
      assertThat(open(NotebookSchema.MAP))
          .containsOnly(
              entry(
                  "00000000-0000-0000-0000-000000000001",
                  List.of(
                      revision("peer", "20:28:02.423", Optional.of(concurrent)),
                      revision("fixture", "20:28:02.363", Optional.of(full)))),
              entry(
                  "00000000-0000-0000-0000-000000000002",
                  List.of(revision("fixture", "20:28:02.581", Optional.empty()))));
    }

    private static Revision revision(String member, String time, Optional<Notebook> content) {
      return new Revision(Map.of(member, at(time).toEpochMilli()), "", at(time), content);
    }

    @Test
    void recurringSilences() {
      String night = "{times: [{start_time: '03:00', end_time: '05:00'}], location: Europe/Berlin}";
      String everyField =
          """
          {times: [{start_time: '22:00', end_time: '24:00'}], weekdays: ['monday:friday'],
           days_of_month: ['-7:-1'], months: ['march:may'], years: ['2198:2199'],
           location: America/New_York}
          """;
      var nightly =
          new RecurringSilence(
              "nightly",
              DATABASES,
              ScheduleSyntax.parse("[" + night + "," + everyField + "]"),
              "dave",
              "backup");
      var deleted =
          new RecurringSilence(
              "deleted", DATABASES, ScheduleSyntax.parse("[" + night + "]"), "dave", "backup");
      var fromFile =
          new RecurringSilence(
              "from-file",
              List.of(Matcher.of(MatchType.EQUAL, "env", "staging")),
              ScheduleSyntax.parse("[{months: [february], days_of_month: ['29']}]"),
              "tocsin.yml",
              "patching");
      assertThat(open(RecurringSchema.MAP))
          .containsOnly(
              entry(
                  "nightly",
                  new RecurringEntry(
                      nightly, Status.API, 1, at("20:28:02.245337284"), nextDay("04:00:00"))),
              entry(
                  "deleted",
                  new RecurringEntry(
                      deleted, Status.DELETED, 2, at("20:28:02.303192361"), Instant.EPOCH)),
              entry(
                  "from-file",
                  new RecurringEntry(
                      fromFile, Status.FILE, 1, at("20:28:01.420924091"), Instant.EPOCH)));
    }

    @Test
    void importedSilenceAndOccurrences() {
      Instant imported = at("20:27:53.255735733");
      Instant deleted = at("20:28:02.305569839");
      assertThat(open(SilenceSchema.of(RETENTION)).values())
          .contains(
              new Silence(
                  "e1f40c43-c0a1-4f34-82de-393fc8cfae99",
                  List.of(Matcher.of(MatchType.MATCHES, "alertname", "Old.*")),
                  imported,
                  nextDay("20:27:51"),
                  imported,
                  "carol",
                  "from Alertmanager",
                  Map.of(),
                  false),
              new Silence(
                  "64148b29-456b-3af4-8384-a7c65cbf8eaa",
                  DATABASES,
                  nextDay("02:00:00"),
                  nextDay("04:00:00"),
                  at("20:28:02.245337284"),
                  "dave",
                  "backup",
                  Map.of(
                      "recurring_silence", "nightly", "recurring_version", "000000001-0-c06c6131"),
                  false),
              new Silence(
                  "88da9ab5-3a50-3dc9-8a54-01a00ebd110c",
                  DATABASES,
                  deleted,
                  deleted,
                  deleted,
                  "dave",
                  "backup",
                  Map.of(
                      "recurring_silence", "deleted", "recurring_version", "000000001-0-3dcb422b"),
                  true));
    }

    @Test
    void postedUtcOffset() {
      assertThat(open(AlertSchema.of(RETENTION)).values())
          .extracting(Alert::labels, Alert::startsAt, Alert::offsets)
          .contains(
              tuple(
                  posted("FromPeer"),
                  fixture.origin(),
                  new Alert.Offsets(ZoneOffset.ofHours(2), ZoneOffset.UTC)));
    }

    @Test
    void ruleMembers() {
      Map<Object, Object> members = open("rule-members");
      assertThat(members)
          .containsOnlyKeys("fixture", "peer")
          .extractingByKeys("fixture", "peer")
          .extracting("ready", "completeSince", "routingHash", "updatedAt")
          .containsExactly(
              tuple(true, Long.MIN_VALUE, 74131535181352L, at("20:30:43.377046115")),
              tuple(false, Long.MIN_VALUE, 74131535181352L, at("20:30:39.097012957")));
      assertThat(members.get("peer")).extracting("groups", LIST).isEmpty();
      assertThat(members.get("fixture"))
          .extracting("groups", LIST)
          .extracting(
              "key",
              "shortKey",
              "rulesHash",
              "definitionHash",
              "ruleCount",
              "reachMillis",
              "changedAt")
          .containsExactly(
              tuple(ALERTING, ALERTING, ALERTING_HASH, -5908396680680123475L, 2L, -1L, 0L),
              tuple(EXPORTED, EXPORTED, EXPORTED_HASH, -1032091277885081275L, 1L, -1L, 0L));
    }

    @Test
    void ruleAssignments() {
      assertThat(open("rule-assignments"))
          .containsOnlyKeys(ALERTING, EXPORTED)
          .extractingByKeys(ALERTING, EXPORTED)
          .extracting("owner", "epoch", "pinned", "updatedAt")
          .containsOnly(tuple("fixture", 1L, false, at("20:30:43.377046115")));
    }

    @Test
    void ruleCheckpoints() {
      Map<Object, Object> groups = open("rule-checkpoints");
      assertThat(groups).containsOnlyKeys(ALERTING, EXPORTED);
      assertCheckpoints(
          groups.get(ALERTING), at("20:30:56.714"), ALERTING_HASH, 6414847117053115502L);
      assertCheckpoints(groups.get(EXPORTED), at("20:30:56.720"), EXPORTED_HASH, 0);
    }

    /// Seven evaluations, two seconds apart.
    private static void assertCheckpoints(
        Object group, Instant newest, long rulesHash, long digest) {
      assertThat(group).extracting("lateData", "streaming").containsExactly(Map.of(), false);
      assertThat(group)
          .extracting("recent", LIST)
          .extracting("epoch", "evaluationTime", "rulesHash", "stateDigest")
          .containsExactlyElementsOf(
              IntStream.range(0, 7)
                  .mapToObj(i -> tuple(1L, newest.minusSeconds(2L * i), rulesHash, digest))
                  .toList());
    }

    @Test
    void historyOfBothMembers() throws IOException {
      EventStore history = EventStore.read(fixture.data().resolve("history"));
      List<StoredEvent> events = history.oldest(EventQuery.ALL).toList();
      assertThat(history.gaps(fixture.origin())).isEmpty();
      assertThat(kinds(events, "peer"))
          .isEqualTo("received grouped claimed delivered silence silence silence held");
      assertThat(kinds(events, "fixture"))
          .isEqualTo(
              """
              silence silence received grouped claimed delivered silence silence silence \
              grouped grouped held grouped grouped silence silence silence silence \
              received grouped claimed received grouped silenced received grouped claimed \
              delivered retried received grouped claimed delivered acknowledged\
              """);
      assertThat(events)
          .extracting(StoredEvent::event)
          .extracting(Event::group, Event::receiver, Event::detail, Event::data)
          .contains(
              tuple(
                  "{}:{alertname=\"Shadowed\"}",
                  "pager/webhook[0]",
                  "shadow mode: recorded, not sent",
                  new EventData.Sent(1)),
              tuple(
                  "{}:{alertname=\"FromPeer\"}",
                  "pager/webhook[0]",
                  "status 200",
                  new EventData.Sent(1)));
      assertThat(events)
          .extracting(stored -> stored.event().data())
          .contains(
              new EventData.Lifetime(fixture.origin(), Optional.empty(), false),
              new EventData.Lifetime(at("20:30:44.714"), Optional.empty(), true),
              new EventData.Failure("rateLimited", "unexpected status code 429"),
              new EventData.Acknowledged(nextDay("20:30:45.179133648")),
              new EventData.SilenceCopy(
                  "64148b29-456b-3af4-8384-a7c65cbf8eaa",
                  DATABASES,
                  nextDay("02:00:00"),
                  nextDay("04:00:00"),
                  at("20:28:02.245337284")));
    }

    private static String kinds(List<StoredEvent> events, String member) {
      return String.join(
          " ",
          events.stream()
              .filter(stored -> stored.member().equals(member))
              .map(stored -> stored.event().kind().word())
              .toList());
    }

    @Test
    void samplesFromThePeerAndFromAnHaPair() throws Exception {
      try (var store = openStore()) {
        assertThat(samples(store, "fixture_copied", fixture.origin())).containsExactly("0=3.0");
        assertThat(samples(store, "fixture_streamed", fixture.origin())).containsExactly("0=4.0");
        assertThat(samples(store, "fixture_ha", fixture.origin()))
            .containsExactly("0=1.0", "1=2.0");
      }
    }

    LocalStore openStore() throws IOException {
      return LocalStore.open(
          StoreSettings.of(fixture.data().resolve("samples")),
          new PrometheusRegistry(),
          new Random(1));
    }

    private <K, V> Map<K, V> open(MapSchema<K, V> schema) {
      return StoredMap.read(fixture.data(), schema, disk, new SimLoop(fixture.stopped()));
    }

    /// For the maps whose types are not public.
    private Map<Object, Object> open(String name) {
      MapSchema<?, ?> schema =
          DataFormat.maps().stream()
              .filter(each -> each.name().equals(name))
              .findFirst()
              .orElseThrow();
      return Map.copyOf(open(schema));
    }
  }

  /// A time in UTC on the day of the recording.
  private static Instant at(String time) {
    return Instant.parse("2026-12-25T" + time + "Z");
  }

  private static long millis(String time) {
    return at(time).toEpochMilli();
  }

  private static Instant nextDay(String time) {
    return at(time).plus(Duration.ofDays(1));
  }

  private static final class NoPeers implements PeerChannel {
    @Override
    public Set<String> peers() {
      return Set.of();
    }

    @Override
    public CompletableFuture<byte[]> request(String peer, byte[] content, Duration timeout) {
      return CompletableFuture.failedFuture(new IOException("there are no peers"));
    }

    @Override
    public void serve(Function<byte[], CompletableFuture<byte[]>> handler) {}
  }
}
