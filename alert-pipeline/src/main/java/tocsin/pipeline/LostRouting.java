package tocsin.pipeline;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.oncall.DeadEnd;
import tocsin.oncall.ReceiverGraph;
import tocsin.problem.ProblemSettings;
import tocsin.routing.Route;

/// Reports the dead ends of the configuration, and the receivers and firing alerts that a change
/// has left without any integration. Such a change is valid, but is rarely meant.
final class LostRouting {
  private static final Logger LOG = LoggerFactory.getLogger(LostRouting.class);

  private final Counter lost;
  private Optional<Routing> current = Optional.empty();
  private ProblemSettings problems = ProblemSettings.DEFAULT;
  private volatile List<DeadEnd> deadEnds = List.of();

  /// @param working the routes' receivers that reach an integration
  private record Routing(Route tree, Set<String> working) {
    static Routing of(Route tree, ReceiverGraph reach) {
      Set<String> working = ConfiguredReach.routed(tree);
      working.removeIf(reach::discards);
      return new Routing(tree, working);
    }

    boolean notifies(Alert alert) {
      return tree.match(alert.labels()).stream()
          .anyMatch(route -> working.contains(route.receiver()));
    }
  }

  LostRouting(PrometheusRegistry registry) {
    lost =
        Counter.builder()
            .name("tocsin_alerts_left_without_integration_total")
            .help(
                "Firing alerts that a change of the configuration left without any"
                    + " integration.")
            .register(registry);
    GaugeWithCallback.builder()
        .name("tocsin_config_dead_ends")
        .help("People, steps and fallbacks in the configuration that reach no integration.")
        .callback(gauge -> gauge.call(deadEnds.size()))
        .register(registry);
  }

  /// Sets the last resort that the next change is checked for.
  void use(ProblemSettings settings) {
    problems = settings;
  }

  /// Starts to report. The changes before this only assemble the first configuration.
  void begin(Route tree, ReceiverGraph reach) {
    current = Optional.of(Routing.of(tree, reach));
    var known = new HashSet<>(deadEnds);
    deadEnds = ConfiguredReach.deadEnds(tree, reach, problems);
    deadEnds.stream()
        .filter(each -> !known.contains(each))
        .forEach(each ->
            LOG.atWarn()
                .addKeyValue("problem", each.text())
                .log("The configuration has a dead end"));
  }

  /// Thread-safe.
  List<DeadEnd> deadEnds() {
    return deadEnds;
  }

  void changed(Route tree, ReceiverGraph reach, Supplier<List<Alert>> firing) {
    if (current.isEmpty()) {
      return;
    }
    Routing before = current.get();
    begin(tree, reach);
    Routing after = current.orElseThrow();
    Set<String> discarding = ConfiguredReach.routed(tree);
    discarding.removeAll(after.working());
    if (discarding.isEmpty()) {
      return;
    }
    discarding.stream()
        .filter(before.working()::contains)
        .forEach(name ->
            LOG.atWarn()
                .addKeyValue("receiver", name)
                .log(
                    "A change of the configuration has left a receiver without"
                        + " any integration or step"));
    List<Alert> alerts =
        firing.get().stream()
            .filter(alert -> !after.notifies(alert) && before.notifies(alert))
            .toList();
    if (!alerts.isEmpty()) {
      lost.inc(alerts.size());
      LOG.atWarn()
          .addKeyValue("alerts", alerts.size())
          .addKeyValue("example", alerts.getFirst().labels())
          .log("A change of the configuration has left firing alerts without any" + " integration");
    }
  }
}
