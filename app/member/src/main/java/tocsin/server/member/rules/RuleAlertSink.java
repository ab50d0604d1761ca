package tocsin.server.member.rules;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.config.settings.AlertRelabeling;
import tocsin.config.settings.Settings;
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
    this.queue =
        new RuleAlertQueue(
            pipeline.loop(),
            alerts -> put(alerts, pipeline.pipeline()::putFromRules),
            incidents -> put(incidents, pipeline.pipeline()::putMissed));
  }

  @Override
  public void acceptAlarm(Alert alarm) {
    alarms.accept(alarm);
  }

  @Override
  public void accept(List<Alert> alerts) {
    outputs.alertmanagers().accept(alerts);
    if (own.get().outgoing().alerting().ownPipeline()) {
      List<Alert> labelled = labelled(own.get(), alerts);
      outputs.evaluated(labelled);
      hand(labelled);
    }
  }

  /// Rules pass a missed incident only once, so a full loop must not reject it.
  @Override
  public void acceptMissed(List<Alert> incidents) {
    outputs.alertmanagers().acceptMissed(incidents);
    acceptOvertaken(incidents);
  }

  /// The pipeline knows whether the later incident has been notified.
  @Override
  public void acceptOvertaken(List<Alert> incidents) {
    handUnbounded(incidents, queue::addMissed);
  }

  @Override
  public void held(List<Alert> alerts) {
    handUnbounded(alerts, pipeline.pipeline()::hold);
  }

  @Override
  public void foundLate(List<Alert> alerts) {
    handUnbounded(alerts, pipeline.pipeline()::foundLate);
  }

  @Override
  public void rewound(List<Alert> incidents) {
    handUnbounded(incidents, pipeline.pipeline()::rewound);
  }

  private void handUnbounded(List<Alert> alerts, Consumer<List<Alert>> to) {
    if (own.get().outgoing().alerting().ownPipeline()) {
      List<Alert> labelled = labelled(own.get(), alerts);
      pipeline.loop().executeUnbounded(() -> to.accept(labelled));
    }
  }

  /// Adds the external labels and applies `alert_relabel_configs`, as for external Alertmanagers.
  public static List<Alert> labelled(Settings own, List<Alert> alerts) {
    return AlertRelabeling.apply(own.externalLabels(), own.outgoing().alerting().relabel(), alerts);
  }

  /// Alerts that the pipeline rejects are sent again after the resend delay.
  private void hand(List<Alert> alerts) {
    try {
      pipeline.loop().execute(() -> queue.add(alerts));
    } catch (RejectedExecutionException e) {
      LOG.atWarn()
          .addKeyValue("alerts", alerts.size())
          .log("Alert pipeline is full; rule alerts will be sent after the resend delay");
    }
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
