package tocsin.server.storages;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.config.settings.Storages;
import tocsin.durable.DiskThread;
import tocsin.durable.DurableLog;
import tocsin.files.PrivateFiles;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.labels.TenantHeader;
import tocsin.loop.LoopThread;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.SampleSink;
import tocsin.rules.group.UnlabelledSink;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.environment.StartException;
import tocsin.storage.remote.RemoteWriteMetrics;
import tocsin.storage.remote.RemoteWriteSettings;
import tocsin.storage.remote.RemoteWriteSink;
import tocsin.storage.remote.Transport;

/// The remote write queues, by storage name. A queue stays open across reloads: it follows a
/// changed URL, and keeps the old one if its storage is removed. Each tenant of a multi-tenant
/// storage has its own queue, `storage@tenant`, so that one whose writes are refused delays no
/// other. Thread-safe.
final class OutgoingResults {
  private static final int LOOP_LIMIT = 100_000;

  private final Path folder;
  private final Supplier<Labels> external;

  /// Keeps the shutdown order for queues that a reload opens.
  private final Lifecycle lifecycle = new Lifecycle();

  private final PrometheusRegistry registry;
  private final Map<String, RemoteWriteSink> sinks = new HashMap<>();
  private final Map<String, Tenants> tenants = new HashMap<>();
  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable Shared shared;

  /// Created with the first queue.
  private record Shared(
      LoopThread loop, ExecutorService io, DiskThread disk, RemoteWriteMetrics metrics) {}

  OutgoingResults(
      Path folder, Supplier<Labels> external, Lifecycle lifecycle, PrometheusRegistry registry) {
    this.folder = folder;
    this.external = external;
    lifecycle.opened("remote write", this.lifecycle);
    this.registry = registry;
  }

  /// Opens a storage's queue, or updates its settings.
  SampleSink to(Storages.Storage storage, Storages.Write write, Transport transport)
      throws StartException {
    lock.lock();
    try {
      SampleSink plain = queue(storage.name(), write, transport);
      if (!storage.multiTenant()) {
        return plain;
      }
      Tenants all =
          tenants.computeIfAbsent(
              storage.name(), name -> new Tenants(name, plain, write, transport));
      all.use(write, transport);
      return all;
    } finally {
      lock.unlock();
    }
  }

  /// The queues of a multi-tenant storage.
  private final class Tenants implements SampleSink {
    private final String storage;
    private final SampleSink withoutTenant;
    private final Map<String, RemoteWriteSink> queues = new ConcurrentHashMap<>();
    private Storages.Write write;
    private Transport transport;

    Tenants(String storage, SampleSink withoutTenant, Storages.Write write, Transport transport) {
      this.storage = storage;
      this.withoutTenant = withoutTenant;
      this.write = write;
      this.transport = transport;
    }

    /// Updates the open queues, and opens those that an earlier process left.
    void use(Storages.Write otherWrite, Transport otherTransport) throws StartException {
      write = otherWrite;
      transport = otherTransport;
      String prefix = storage + "@";
      try (Stream<Path> folders = Files.list(folder)) {
        for (Path each : folders.toList()) {
          String name = each.getFileName().toString();
          if (name.startsWith(prefix)) {
            var _ = open(name.substring(prefix.length()));
          }
        }
      } catch (IOException e) {
        throw new StartException("cannot open the queues in " + folder + ": " + e, e);
      }
    }

    private RemoteWriteSink open(String team) throws StartException, IOException {
      // Only the scope's value is sent.
      Scope tenant = Scope.of("tenant", team);
      lock.lock();
      try {
        RemoteWriteSink queue =
            queue(storage + "@" + TenantHeader.of(tenant), write, transport.forTenants(tenant));
        queues.put(team, queue);
        queue.shareCapacity(queues.values());
        return queue;
      } finally {
        lock.unlock();
      }
    }

    @Override
    public List<Refused> append(List<Sample> samples) {
      return withoutTenant.append(samples);
    }

    @Override
    public List<Receipt> appendEach(List<List<Sample>> results) {
      return withoutTenant.appendEach(results);
    }

    @Override
    public boolean isShared() {
      return true;
    }

    @Override
    public BooleanSupplier whenSent() {
      return withoutTenant.whenSent();
    }

    @Override
    public Optional<String> check() {
      return withoutTenant.check();
    }

    @Override
    public SampleSink sinkOf(RuleGroupSpec group) {
      return group
          .scope()
          .<SampleSink>map(scope ->
              new UnlabelledSink(new Tenant(this, scope.onlyValue().orElseThrow()), scope.label()))
          .orElse(this);
    }
  }

  /// Opens its queue with the first results, which arrive on a thread that may block.
  private record Tenant(Tenants all, String team) implements SampleSink {
    @Override
    public BooleanSupplier whenSent() {
      RemoteWriteSink queue = all.queues.get(team);
      return queue == null ? () -> true : queue.whenSent();
    }

    @Override
    public Optional<String> check() {
      try {
        return queue().check();
      } catch (StartException | IOException e) {
        return Optional.of(String.valueOf(e.getMessage()));
      }
    }

    private RemoteWriteSink queue() throws StartException, IOException {
      RemoteWriteSink queue = all.queues.get(team);
      return queue == null ? all.open(team) : queue;
    }

    @Override
    public List<Refused> append(List<Sample> samples) {
      return appendEach(List.of(samples)).getFirst().refused();
    }

    @Override
    public List<Receipt> appendEach(List<List<Sample>> results) {
      try {
        return queue().appendEach(results);
      } catch (StartException | IOException e) {
        return results.stream()
            .map(samples -> refusal(samples, String.valueOf(e.getMessage())))
            .toList();
      }
    }

    private static Receipt refusal(List<Sample> samples, String cause) {
      return Receipt.of(
          samples.stream().map(each -> new Refused(each, SampleSink.Reason.LIMIT, cause)).toList());
    }

    @Override
    public boolean isShared() {
      return true;
    }
  }

  private RemoteWriteSink queue(String name, Storages.Write write, Transport transport)
      throws StartException {
    var settings =
        new RemoteWriteSettings(
            name,
            write.url(),
            external,
            write.timeout(),
            write.samplesPerSend(),
            write.shards().min(),
            write.shards().max(),
            write.maxPending());

    RemoteWriteSink known = sinks.get(name);
    if (known == null) {
      known = open(settings, transport);
      sinks.put(name, known);
    } else {
      known.use(settings, transport);
    }
    return known;
  }

  private RemoteWriteSink open(RemoteWriteSettings settings, Transport transport)
      throws StartException {
    Shared with = shared();
    Path own = folder.resolve(settings.name());
    try {
      PrivateFiles.createFolder(folder);
      return lifecycle.opened(
          "remote write to " + settings.name(),
          RemoteWriteSink.start(
              settings,
              DurableLog.open(own, with.disk()),
              with.loop(),
              with.io(),
              transport,
              with.metrics()));
    } catch (IOException e) {
      throw new StartException("cannot open the queue in " + own + ": " + e, e);
    }
  }

  private Shared shared() {
    Shared there = shared;
    if (there == null) {
      DiskThread disk = lifecycle.opened("remote write disk", new DiskThread("remote-write"));
      LoopThread loop =
          lifecycle.opened("remote write loop", new LoopThread("remote-write", LOOP_LIMIT));
      ExecutorService io =
          lifecycle.opened(
              "remote write io",
              Executors.newThreadPerTaskExecutor(
                  Thread.ofVirtual().name("remote-write-", 0).factory()));
      there = new Shared(loop, io, disk, new RemoteWriteMetrics(registry));
      shared = there;
    }
    return there;
  }
}
