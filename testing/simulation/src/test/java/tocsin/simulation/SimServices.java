package tocsin.simulation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import tocsin.alertmanagers.AlertmanagerSet;
import tocsin.alertmanagers.Alertmanagers;
import tocsin.alertmanagers.AlertmanagersMetrics;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.rules.promql.PromqlExpressions;
import tocsin.server.member.rules.RoutedStorages.Served;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.ingest.IngestMetrics;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.ingest.RemoteWriteReceiver;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.StoreSettings;
import tocsin.storage.remote.RemoteWriteMetrics;
import tocsin.storage.remote.RemoteWriteSettings;
import tocsin.storage.remote.RemoteWriteSink;
import tocsin.storage.remote.Transport;

/// A remote storage and an external Alertmanager, and each member's ways to them. Members use their
/// shipped clients.
final class SimServices implements AutoCloseable {
  static final String STORAGE = "central";

  private static final Duration QUERY_TIMEOUT = Duration.ofMinutes(2);
  private static final JsonMapper JSON = new JsonMapper();

  final LocalStore storage;

  /// When the Alertmanager first got each alert as firing, by its label `n`.
  final Map<String, Instant> forwarded = new HashMap<>();

  private final SimCluster cluster;
  private final Path folder;
  private final RemoteWriteReceiver receiver;
  private final Map<Route, Failure> broken = new HashMap<>();

  enum Way {
    QUERIES,
    WRITES,
    ALERTS
  }

  enum Failure {
    REFUSED,
    HANGS
  }

  private record Route(String member, Way way) {}

  /// Call it once the setup has its configuration.
  SimServices(SimCluster cluster) throws IOException {
    this.cluster = cluster;
    folder = Files.createTempDirectory("tocsin");
    var registry = new PrometheusRegistry();
    storage =
        LocalStore.open(
            StoreSettings.of(folder).withLateWindow(Duration.ofHours(1)), registry, new Random(0));
    receiver =
        new RemoteWriteReceiver(
            storage,
            cluster.time::now,
            new IngestMetrics(registry),
            new Metadata(MemoryBudget.unlimited()));
    cluster.setup.storages = process -> Map.of(STORAGE, storageOf(process));
    cluster.setup.alertmanagerClient = process -> Optional.of(alertmanagerOf(process));
  }

  /// Adds a storage whose queries fail on all members.
  void addUnreachableStorage(String name) {
    SeriesSource source =
        _ ->
            new SeriesSource.Selector() {
              @Override
              public SeriesSource.Selection select(
                  long from, long to, CancellationCheck cancellationCheck) throws SourceException {
                throw new SourceException("no route to host", new IOException());
              }

              @Override
              public void close() {}
            };
    cluster.setup.storages =
        process -> {
          Served working = storageOf(process);
          return Map.of(
              STORAGE,
              working,
              name,
              new Served(expressionsOn(source), working.samples(), (text, _) -> text));
        };
  }

  private static PromqlExpressions expressionsOn(SeriesSource source) {
    return new PromqlExpressions(
        new Engine(
            source,
            EngineOptions.SERVER,
            Engine.Limits.SERVER,
            new EngineMetrics(new PrometheusRegistry())));
  }

  void cut(String member, Way way, Failure failure) {
    broken.put(new Route(member, way), failure);
  }

  void heal() {
    broken.clear();
  }

  private void travel(SimEnvironment process, Way way, Duration timeout) throws IOException {
    Failure failure = broken.get(new Route(process.name, way));
    if (failure == Failure.HANGS) {
      process.threads.await(new CompletableFuture<>(), timeout);
    }
    if (failure != null) {
      throw new IOException("no route to host");
    }
  }

  private Served storageOf(SimEnvironment process) {
    Transport transport =
        (_, _, body, timeout) -> {
          travel(process, Way.WRITES, timeout);
          var snappy = new SnappyJavaDecompressor();
          byte[] message = new byte[snappy.getUncompressedLength(body, 0)];
          snappy.decompress(body, 0, body.length, message, 0, message.length);
          receiver.writeV1(message);
          return new Transport.Answer(204, "", "", new byte[0]);
        };
    var sink =
        RemoteWriteSink.start(
            RemoteWriteSettings.of(STORAGE, URI.create("http://storage/api/v1/write")),
            cluster.disk(process.name).open("remote-write"),
            process.cpu.loop(),
            process.threads,
            transport,
            new RemoteWriteMetrics(process.registry()));
    return new Served(
        expressionsOn(matchers -> remote(process, matchers)), sink, (text, _) -> text);
  }

  private SeriesSource.Selector remote(SimEnvironment process, List<Matcher> matchers) {
    SeriesSource.Selector selector = storage.prepare(matchers);
    return new SeriesSource.Selector() {
      @Override
      public SeriesSource.Selection select(long from, long to, CancellationCheck cancellationCheck)
          throws SourceException {
        try {
          travel(process, Way.QUERIES, QUERY_TIMEOUT);
        } catch (IOException e) {
          throw new SourceException(e.getMessage(), e);
        }
        return selector.select(from, to, cancellationCheck);
      }

      @Override
      public void close() {
        selector.close();
      }
    };
  }

  private Alertmanagers alertmanagerOf(SimEnvironment process) {
    AlertmanagerSet set =
        cluster.setup.configuration.settings().outgoing().alerting().alertmanagers().getFirst();
    var client =
        new Alertmanagers(
            process.cpu.loop(),
            process.threads,
            Alertmanagers.Limits.DEFAULT,
            new AlertmanagersMetrics(process.registry()));
    client.use(
        List.of(),
        List.of(
            new Alertmanagers.Ready(
                set,
                (_, body, timeout) -> {
                  travel(process, Way.ALERTS, timeout);
                  JSON.readTree(body).forEach(this::received);
                  return 200;
                },
                Alertmanagers.Ready.over(SimSetup.NETWORK, set).finders())));
    return client;
  }

  private void received(JsonNode alert) {
    if (Instant.parse(alert.path("endsAt").asText()).isAfter(cluster.time.now())) {
      forwarded.putIfAbsent(alert.path("labels").path("n").asText(), cluster.time.now());
    }
  }

  @Override
  public void close() throws IOException {
    storage.close();
    BlockFolders.remove(folder);
  }
}
