package tocsin.server.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.reflect.Reflection;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.lang.reflect.InvocationTargetException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import tocsin.files.FileSnapshot;
import tocsin.http.Network;
import tocsin.loop.EventLoop;
import tocsin.memory.MemoryBudget;
import tocsin.mesh.ClusterClock;
import tocsin.net.FreePort;
import tocsin.rules.SampleSink.Sample;
import tocsin.server.calendar.CalendarDownloads;
import tocsin.server.environment.AlertmanagersPart;
import tocsin.server.environment.DataDirectory;
import tocsin.server.environment.Networks;
import tocsin.server.environment.ProcessEnvironment;
import tocsin.server.environment.ProcessOutputs;
import tocsin.server.environment.Telemetry;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.flags.Options;
import tocsin.server.flags.SettingsFromFlags;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.Member;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.MemberSettings;
import tocsin.server.metrics.ProcessMetrics;
import tocsin.server.reload.ConfigReader;
import tocsin.server.trends.TrendSearches;
import tocsin.version.Version;

/// A whole member without its HTTP server, whose clock continues from the time at which a fixture
/// was stopped. Its threads, disk and notifiers are real. Unlike [ResumedMember] it runs in real
/// time, and does not depend on how a member's parts are wired.
final class BackdatedMember implements AutoCloseable {
  private static final String URL = "http://tocsin.example";

  private final Lifecycle lifecycle = new Lifecycle();
  private Environment environment;
  private Member member;

  /// Recovers the fixture with the texts of `alertmanager.yml`, `tocsin.yml` and `rules.yml`.
  void open(String name, DataFixture fixture, String alertmanager, String tocsin, String rules)
      throws Exception {
    Options options = options(name, fixture.data());
    var registry = new PrometheusRegistry();
    var metrics = new ProcessMetrics(registry, Version.TOCSIN, Version.ALERTMANAGER);
    var budget = new MemoryBudget(options.memory().budget(), options.memory().limits());
    Network network = lifecycle.opened("network", Networks.forReceivers());
    DataDirectory home = lifecycle.opened("home", DataDirectory.open(fixture.data()));
    var reader = new ConfigReader(options, URL, network, metrics);
    Configuration config = files(alertmanager, tocsin, rules).call(reader::readFirst);
    reader.accepted(config);
    var outputs =
        new ProcessOutputs(
            lifecycle.opened(
                "telemetry", new Telemetry(options, config.routing(), network, registry)),
            AlertmanagersPart.open(options, config.settings(), lifecycle, registry),
            metrics,
            new TrendSearches(InstantSource.system(), registry),
            options.shadow(),
            new CalendarDownloads(network),
            lifecycle);
    environment =
        shifted(
            new ProcessEnvironment(
                options, home, budget, outputs, () -> false, lifecycle, registry),
            Duration.between(Instant.now(), fixture.stopped()));
    MemberSettings settings = SettingsFromFlags.of(options, URL, budget);
    member =
        Member.open(
            settings, environment, new ActiveConfiguration(config, settings, environment.clock()));
  }

  /// Begins to evaluate and to notify.
  void start() {
    member.start(Map.of(), () -> {});
  }

  Instant now() {
    return environment.clock().instant();
  }

  void write(List<Sample> samples) {
    assertThat(member.store().store().append(samples)).as("refused samples").isEmpty();
  }

  @Override
  public void close() {
    lifecycle.close();
  }

  private static Options options(String name, Path data) {
    String[] flags = {
      "--config.file=alertmanager.yml",
      "--tocsin.config=tocsin.yml",
      "--rules=rules.yml",
      "--storage.path=" + data,
      "--cluster.listen-address=127.0.0.1:" + FreePort.find(),
      "--cluster.peer-name=" + name
    };
    return ((CommandLineReader.Request.Serve) CommandLineReader.read(flags)).options();
  }

  /// A rule's state is stored under the path of its file, which was relative. So the files must
  /// seem to be in the working directory.
  private static FileSnapshot files(String alertmanager, String tocsin, String rules) {
    var files = new FileSnapshot();
    Map.of("alertmanager.yml", alertmanager, "tocsin.yml", tocsin, "rules.yml", rules)
        .forEach((name, text) ->
            files.contents().put(Path.of(name).toAbsolutePath().toString(), text.getBytes(UTF_8)));
    files.matches().put("rules.yml in ", List.of("rules.yml"));
    return files;
  }

  /// Shifts every clock and loop that an environment returns.
  private static Environment shifted(Environment real, Duration offset) {
    return Reflection.newProxy(
        Environment.class,
        (_, method, arguments) -> {
          try {
            Object result = method.invoke(real, arguments);
            return switch (result) {
              case ClusterClock clock ->
                  new ClusterClock(InstantSource.offset(clock, offset), System::nanoTime);
              case EventLoop loop -> new ShiftedLoop(loop, offset);
              case null, default -> result;
            };
          } catch (InvocationTargetException e) {
            throw e.getCause();
          }
        });
  }

  private record ShiftedLoop(EventLoop loop, Duration offset) implements EventLoop {
    @Override
    public Instant now() {
      return loop.now().plus(offset);
    }

    @Override
    public long monotonicNanos() {
      return loop.monotonicNanos();
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      return loop.after(delay, task);
    }

    @Override
    public void execute(Runnable task) {
      loop.execute(task);
    }
  }
}
