package tocsin.server.member.rules;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.config.settings.AlertRelabeling;
import tocsin.config.settings.Settings;
import tocsin.pipeline.AlertPipeline;
import tocsin.rules.AlertChanges;
import tocsin.rules.AlertSink;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.environment.Outputs;

/// Sends the alerts of rules to external Alertmanagers and, unless disabled, to the local pipeline.
public final class RuleAlertSink implements AlertSink {
  private static final Logger LOG = LoggerFactory.getLogger(RuleAlertSink.class);

  private final PipelinePart pipeline;
  private final Supplier<Settings> own;
  private final Outputs outputs;
  private final Consumer<Alert> alarms;
  private final RuleAlertQueue queue;

  /// @param own the current `tocsin.yml`
  /// @param alarms gets the alerts that Tocsin raises about itself
  public RuleAlertSink(
      PipelinePart pipeline, Supplier<Settings> own, Outputs outputs, Consumer<Alert> alarms) {
    this.alarms = alarms;
    this.pipeline = pipeline;
    this.own = own;
    this.outputs = outputs;
    this.queue = new RuleAlertQueue(pipeline.loop(), this::store);
  }

  @Override
  public void acceptAlarm(Alert alarm) {
    alarms.accept(alarm);
  }

  @Override
  public void accept(List<Alert> alerts) {
    acceptChanges(AlertChanges.ofCurrent(alerts));
  }

  @Override
  public void acceptChanges(AlertChanges changes) {
    outputs.alertmanagers().acceptChanges(changes);
    Settings settings = own.get();
    if (settings.outgoing().alerting().ownPipeline()) {
      AlertChanges labelled = changes.map(alerts -> labelled(settings, alerts));
      outputs.evaluated(
          Stream.concat(labelled.ended().stream(), labelled.current().stream()).toList());
      hand(labelled);
    }
  }

  /// Adds the external labels and applies `alert_relabel_configs`, as for external Alertmanagers.
  public static List<Alert> labelled(Settings own, List<Alert> alerts) {
    return AlertRelabeling.apply(own.externalLabels(), own.outgoing().alerting().relabel(), alerts);
  }

  /// One task takes all changes, so that no flush falls between them. Rules send late data only
  /// once, so a full loop must not reject that.
  private void hand(AlertChanges changes) {
    if (changes.hasLateData()) {
      pipeline.loop().executeUnbounded(() -> enqueue(changes));
      return;
    }
    try {
      pipeline.loop().execute(() -> enqueue(changes));
    } catch (RejectedExecutionException e) {
      LOG.atWarn()
          .addKeyValue("alerts", changes.ended().size() + changes.current().size())
          .log("Alert pipeline is full; rule alerts will be sent after the resend delay");
    }
  }

  private void enqueue(AlertChanges changes) {
    AlertPipeline target = pipeline.pipeline();
    if (!changes.rewound().isEmpty()) {
      target.rewound(changes.rewound());
    }
    var ends = new EndOrder(changes.ending(), target::inhibitorOf);
    target.hold(changes.held().stream().filter(held -> !ends.inhibits(held.labels())).toList());
    target.foundLate(changes.foundLate());
    queue.add(changes, ends);
  }

  private CompletableFuture<?> store(RuleAlertQueue.Kind kind, List<Alert> alerts) {
    return switch (kind) {
      case HOLD -> {
        pipeline.pipeline().hold(alerts);
        yield CompletableFuture.completedFuture(0);
      }
      case ALERT -> put(alerts, pipeline.pipeline()::putFromRules);
      case MISSED -> put(alerts, pipeline.pipeline()::putMissed);
    };
  }

  /// Runs on the pipeline's loop, which must not block, so failures are logged asynchronously.
  private CompletableFuture<Integer> put(
      List<Alert> alerts, Function<List<Alert>, CompletableFuture<Integer>> store) {
    return outputs
        .ingest(alerts, () -> store.apply(alerts))
        .exceptionally(failure -> {
          LOG.atWarn().addKeyValue("err", failure).log("Persisting rule alerts failed");
          return 0;
        });
  }
}
