package tocsin.server.member.samples;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.PeerChannel;
import tocsin.config.settings.Settings;
import tocsin.history.History;
import tocsin.labels.Matcher;
import tocsin.loop.EventLoop;
import tocsin.memory.MemoryUse;
import tocsin.mesh.wire.Lane;
import tocsin.rules.SampleCoverage;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.environment.StartException;
import tocsin.storage.ha.HaTracker;
import tocsin.storage.ha.SharedRequests;
import tocsin.storage.ingest.IngestMetrics;
import tocsin.storage.ingest.RemoteWriteReceiver;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreIntegrity;
import tocsin.storage.otlp.OtlpMetrics;
import tocsin.storage.otlp.OtlpReceiver;
import tocsin.storage.replication.ReplicationSettings;
import tocsin.storage.replication.ReplicationStatus;
import tocsin.storage.replication.SampleReplication;

/// Everything that changes the embedded store on behalf of clients and peers: remote write, OTLP,
/// deletions, HA deduplication and replication.
public final class SampleIngestion implements SampleCoverage {
  private static final Logger LOG = LoggerFactory.getLogger(SampleIngestion.class);
  private static final int LOOP_LIMIT = 100_000;
  private final LocalStore store;

  private final HaTracker pairs;
  private final SampleRejections rejections;
  private final RemoteWriteReceiver receiver;
  private final Optional<SampleReplication> replication;
  private final Optional<OtlpReceiver> otlp;
  private volatile boolean settled;

  /// Peers forward OTLP deltas as soon as they see this member, so this must follow the mesh
  /// closely.
  public SampleIngestion(
      MemberSettings member,
      Supplier<Settings> own,
      StorePart part,
      MeshPart mesh,
      Environment environment)
      throws StartException {
    MemberSettings.Ingestion settings = member.ingestion();
    PrometheusRegistry registry = environment.registry();
    store = part.store();
    rejections = new SampleRejections(store, settings.pairs(), environment.clock());
    EventLoop loop = environment.loop("ha-tracker", LOOP_LIMIT);
    var peers =
        new HaTracker.Peers(mesh.channel(MeshPart.SOURCE_DEFAULTS, Lane.BULK), () -> settled);
    pairs =
        loop.ask(() ->
                new HaTracker(
                    settings.pairs(),
                    mesh.replication(),
                    peers,
                    loop,
                    markers -> part.io().execute(() -> store.append(markers)),
                    registry))
            .join();
    store.joinReplicas(settings.pairs().defaultLabels(), pairs::usesDefaultLabels);
    var plain =
        new RemoteWriteReceiver(
                store, environment.clock(), new IngestMetrics(registry), part.metadata())
            .withHaTracker(pairs)
            .withListener(rejections);
    receiver = settings.zerosAtStarts() ? plain.withZerosAtStarts() : plain;
    replication = replicate(member, store, mesh, environment);
    replication.ifPresent(each -> mesh.watchPeers(each::wake));
    if (mesh.isSettled()) {
      membershipSettled();
    }
    otlp =
        settings.otlp() == MemberSettings.OtlpMode.OFF
            ? Optional.empty()
            : Optional.of(openOtlp(member, own, part, mesh, environment));
  }

  private OtlpReceiver openOtlp(
      MemberSettings member,
      Supplier<Settings> own,
      StorePart part,
      MeshPart mesh,
      Environment environment) {
    MemberSettings.Ingestion settings = member.ingestion();
    OtlpReceiver plain =
        new OtlpReceiver(
                store,
                environment.clock(),
                () -> OtlpRules.of(own.get().otlp(), member.query().lookback()),
                new OtlpMetrics(environment.registry()),
                part.metadata())
            .withHaTracker(pairs)
            .withListener(rejections);
    OtlpReceiver alone = settings.zerosAtStarts() ? plain.withZerosAtStarts() : plain;
    Optional<PeerChannel> peers =
        settings.sharesDeltas()
            ? mesh.channel(OtlpReceiver.DELTA_CAPABILITY, Lane.BULK)
            : Optional.empty();
    return peers.isEmpty()
        ? alone
        : alone.withSharedTotals(
            mesh.self(),
            peers.get(),
            () -> settled,
            environment.memory().pool(MemoryUse.REQUESTS),
            part.io());
  }

  private static Optional<SampleReplication> replicate(
      MemberSettings member, LocalStore store, MeshPart mesh, Environment environment)
      throws StartException {
    Optional<ReplicationSettings> settings = member.ingestion().replication();
    Optional<PeerChannel> streams = mesh.channel(SampleReplication.CAPABILITY, Lane.SAMPLES);
    if (settings.isEmpty() || streams.isEmpty()) {
      return Optional.empty();
    }
    var peers =
        new SampleReplication.Peers(
            mesh.self(),
            streams.get(),
            mesh.channel(SampleReplication.CAPABILITY, Lane.BULK).orElseThrow(),
            !member.cluster().peers().isEmpty());
    try {
      return Optional.of(
          environment.opened(
              "sample replication",
              SampleReplication.start(
                  store,
                  peers,
                  settings.get(),
                  environment.clock(),
                  environment.scheduler("sample-replication"),
                  environment.random(),
                  environment.registry())));
    } catch (IOException e) {
      throw new StartException("cannot start sample replication: " + e.getMessage(), e);
    }
  }

  /// Connects the history, which opens after ingestion.
  public void recordRejectionsIn(History history) {
    rejections.recordIn(history::add);
  }

  /// Whether a write would reach all peers that are to get it, given how many are configured.
  public boolean isFollowed(int configured) {
    return replication.map(each -> each.isFollowed(configured)).orElse(true);
  }

  /// Declares that this member has found its peers, or has stopped waiting for them.
  public void membershipSettled() {
    settled = true;
    replication.ifPresent(SampleReplication::membershipSettled);
  }

  /// For each damaged block that no peer has replaced, when it was found. That is unknown if it
  /// could not be marked.
  public List<Optional<Instant>> damage() {
    return integrity().damaged().stream().map(block -> block.foundAt()).toList();
  }

  @Override
  public long completeSince() {
    return replication.isPresent()
        ? replication.get().completeSince()
        : integrity().completeSince();
  }

  private StoreIntegrity integrity() {
    return store.replica().integrity();
  }

  /// The progress of catching up; empty if samples are not replicated.
  public Optional<ReplicationStatus> replicationStatus() {
    return replication.map(SampleReplication::status);
  }

  public RemoteWriteReceiver remoteWrite() {
    return receiver;
  }

  /// Empty if OTLP is turned off.
  public Optional<OtlpReceiver> otlp() {
    return otlp;
  }

  /// Deletes samples, on every member that has a copy.
  public void delete(List<Matcher> matchers, long from, long to) throws IOException {
    int series =
        replication.isPresent()
            ? replication.get().delete(matchers, from, to)
            : store.delete(matchers, from, to);
    LOG.atInfo()
        .addKeyValue("matchers", matchers)
        .addKeyValue("from", from)
        .addKeyValue("to", to)
        .addKeyValue("series", series)
        .log("Samples deleted");
  }

  /// Which jobs have come in the same requests.
  public SharedRequests sharedRequests() {
    return pairs.sharedRequests();
  }
}
