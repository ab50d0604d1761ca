package tocsin.simulation;

import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.CounterSnapshot.CounterDataPointSnapshot;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.labels.Matcher;
import tocsin.pipeline.AlertPipeline;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.SampleSink;
import tocsin.rules.SampleSink.Sample;
import tocsin.server.member.Member;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.member.rules.RoutedStorages;
import tocsin.silence.SilenceRequest;
import tocsin.storage.local.LocalStore;
import tocsin.testkit.Skewed;

/// One process of a whole member, from its start to its end.
final class SimMember {
  private final String name;
  private final SimSetup setup;
  private final SimEnvironment environment;
  private final Map<String, RoutedStorages.Served> storages;
  private final Member member;
  private boolean listening;

  /// Opens and starts a member. Only its wait for peers takes virtual time.
  SimMember(String name, SimCluster cluster, Path directory, SimEnvironment environment) {
    this.name = name;
    this.setup = cluster.setup;
    this.environment = environment;
    this.storages = setup.storages.apply(environment);
    MemberSettings settings =
        setup.settings(
            directory, cluster.names().stream().filter(peer -> !peer.equals(name)).toList());
    var opened = new CompletableFuture<Member>();
    var _ =
        call(() -> {
          var config =
              new ActiveConfiguration(
                  setup.ownConfigurations.getOrDefault(name, setup.configuration),
                  settings,
                  environment.clock());
          setup.teamSources.accept(name, config.teams());
          Member started = Member.open(settings, environment, config);
          opened.complete(started);
          var preparation = setup.preparation.apply(started, environment);
          started.awaitPeers();
          listening = true;
          setup.firstRequest.sendTo(started);
          started.start(storages, () -> {}, List.of(), preparation);
          return started;
        });
    cluster.time.settle();
    environment.threads.checkFailure();
    environment.cpu.taskTime(setup.taskTimes.getOrDefault(name, Duration.ZERO));
    member = opened.resultNow();
  }

  /// Runs blocking code as a request to this member would. An exception fails the simulation, and a
  /// crashed member never responds.
  <T> CompletableFuture<T> call(Callable<T> request) {
    var response = new CompletableFuture<T>();
    environment.threads.execute(() -> {
      try {
        response.complete(request.call());
      } catch (Exception e) {
        throw new IllegalStateException("a request to " + name + " failed", e);
      }
    });
    return response;
  }

  /// Refuses new requests, hands the work over to the peers, and closes the store.
  CompletableFuture<?> shutDown() {
    listening = false;
    return call(() -> {
      environment.shutDown();
      return name;
    });
  }

  /// Applies the setup's current configuration.
  void reload() {
    Configuration read = setup.configuration;
    environment.threads.execute(() -> member.apply(read, storages));
  }

  /// Writes samples as a sender does, and responds with those that were refused.
  CompletableFuture<List<SampleSink.Refused>> write(List<Sample> samples) {
    return call(() -> store().append(samples));
  }

  /// Like [#write], for a sender that retries. The response is empty if the disk has failed.
  CompletableFuture<Optional<List<SampleSink.Refused>>> tryToWrite(List<Sample> samples) {
    return call(() -> {
      try {
        return Optional.of(store().append(samples));
      } catch (UncheckedIOException _) {
        return Optional.empty();
      }
    });
  }

  /// Posts an alert. The response says when it is stored, or that the disk refused it.
  CompletableFuture<Integer> post(Function<Instant, Alert> alert) {
    return CompletableFuture.completedFuture(alert)
        .thenComposeAsync(
            each -> pipeline().put(List.of(each.apply(environment.clock().instant()))), loop());
  }

  /// Creates a silence, and calls back once it is durable.
  void silence(Matcher matcher, Duration length, Runnable then) {
    var request =
        new SilenceRequest(
            Optional.empty(),
            List.of(matcher),
            Optional.empty(),
            environment.clock().instant().plus(length),
            "simulation",
            "maintenance",
            Map.of());
    loop().execute(() -> pipeline().silences().put(request).thenRun(then));
  }

  /// The stored samples of the series that match, from a time on.
  List<Sample> read(Matcher matcher, long from) {
    var samples = new ArrayList<Sample>();
    try (var selector = store().prepare(List.of(matcher))) {
      for (var series : selector.select(from - 1, Long.MAX_VALUE).series()) {
        var buffer = new SampleBuffer();
        series.read(from - 1, Long.MAX_VALUE, buffer);
        for (int i = 0; i < buffer.size(); i++) {
          samples.add(new Sample(series.labels(), buffer.timestamp(i), buffer.value(i)));
        }
      }
    } catch (SourceException e) {
      throw new IllegalStateException(e);
    }
    return samples;
  }

  /// The sum of a counter's series.
  double counter(String metric) {
    return environment.registry().scrape(each -> each.startsWith(metric)).stream()
        .flatMap(counter -> ((CounterSnapshot) counter).getDataPoints().stream())
        .mapToDouble(CounterDataPointSnapshot::getValue)
        .sum();
  }

  /// Whether clients can connect.
  boolean isListening() {
    return listening;
  }

  String name() {
    return name;
  }

  Member member() {
    return member;
  }

  SimEnvironment environment() {
    return environment;
  }

  /// The process, which can be paused or given a wrong clock.
  Skewed loop() {
    return environment.process;
  }

  AlertPipeline pipeline() {
    return member.pipeline().pipeline();
  }

  LocalStore store() {
    return member.store().store();
  }
}
