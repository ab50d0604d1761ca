package tocsin.server.environment;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.alertmanagers.Alerting;
import tocsin.alertmanagers.AlertmanagerSet;
import tocsin.alertmanagers.Alertmanagers;
import tocsin.alertmanagers.AlertmanagersMetrics;
import tocsin.cluster.PeerChannel;
import tocsin.config.settings.Settings;
import tocsin.history.RejectionRecorder;
import tocsin.http.Network;
import tocsin.labels.Labels;
import tocsin.loop.LoopThread;
import tocsin.reason.Reason;
import tocsin.rules.AlertSink;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.environment.StartException;

/// Sends the alerts of rules to external Alertmanagers. It stops after the rules, so that their
/// last alerts are still sent.
public final class AlertmanagersPart implements AlertSink {
  private static final Logger LOG = LoggerFactory.getLogger(AlertmanagersPart.class);
  private static final int LOOP_LIMIT = 10_000;
  private static final Duration DRAIN = Duration.ofSeconds(30);

  private final Network network;
  private final boolean shadowMode;
  private final Alertmanagers alertmanagers;
  private volatile Labels external = Labels.EMPTY;

  private AlertmanagersPart(Network network, Alertmanagers alertmanagers, boolean shadowMode) {
    this.shadowMode = shadowMode;
    this.network = network;
    this.alertmanagers = alertmanagers;
  }

  /// Starts sending to the configured Alertmanagers.
  ///
  /// @throws StartException if an HTTP client configuration is invalid
  public static AlertmanagersPart open(
      Options options, Settings own, Lifecycle lifecycle, PrometheusRegistry registry)
      throws StartException {
    Network network =
        lifecycle.opened("alertmanagers' network", Networks.open(Network.Limits.DEFAULT));
    ExecutorService io =
        lifecycle.opened(
            "alertmanagers io",
            Executors.newThreadPerTaskExecutor(
                Thread.ofVirtual().name("alertmanagers-", 0).factory()));
    LoopThread loop =
        lifecycle.opened("alertmanagers loop", new LoopThread("alertmanagers", LOOP_LIMIT));
    var alertmanagers =
        new Alertmanagers(loop, io, options.alertmanagers(), new AlertmanagersMetrics(registry));
    lifecycle.opened("alertmanagers", () -> drain(alertmanagers));
    var part = new AlertmanagersPart(network, alertmanagers, options.shadow().enabled());
    part.use(own);
    return part;
  }

  private static void drain(Alertmanagers alertmanagers) throws InterruptedException {
    try {
      alertmanagers.stop().get(DRAIN.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException _) {
      LOG.atWarn()
          .addKeyValue("timeout", DRAIN)
          .log("Timed out sending queued alerts to Alertmanagers at shutdown");
    }
  }

  /// Applies a new configuration.
  ///
  /// @throws StartException if an HTTP client configuration is invalid; nothing is changed
  public void use(Settings own) throws StartException {
    Alerting alerting = own.outgoing().alerting();
    var ready = new ArrayList<Alertmanagers.Ready>();
    for (AlertmanagerSet set : alerting.alertmanagers()) {
      try {
        ready.add(Alertmanagers.Ready.over(network, set));
      } catch (IllegalArgumentException e) {
        throw new StartException("alerting: " + e.getMessage(), e);
      }
    }
    network.use(own.outgoing().destinations());

    external = own.externalLabels();

    alertmanagers.useTenantLabel(own.scopes().label());
    alertmanagers.use(alerting.relabel(), ready);
  }

  void relayThrough(PeerChannel peers) {
    alertmanagers.relayThrough(peers);
  }

  /// Records failed sends in the history, for explanations.
  public void recordIn(RejectionRecorder recorder) {
    alertmanagers.onFailure(text -> recorder.add(Reason.FORWARDING_FAILED, Labels.EMPTY, text));
  }

  /// Alerts that the queue rejects are sent again after the resend delay.
  @Override
  public void accept(List<Alert> alerts) {
    if (shadowMode) {
      return;
    }
    try {
      alertmanagers.send(alerts, external);
    } catch (RejectedExecutionException e) {
      LOG.atWarn()
          .addKeyValue("alerts", alerts.size())
          .log("Alertmanager queue is full; alerts will be sent after the resend delay");
    }
  }

  /// Sends incidents that have ended, first as firing.
  @Override
  public void acceptMissed(List<Alert> incidents) {
    if (!shadowMode) {
      alertmanagers.sendMissed(incidents, external);
    }
  }

  /// The discovered Alertmanagers.
  public Alertmanagers.View view() throws InterruptedException {
    try {
      return alertmanagers.view().get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("listing Alertmanagers failed", e);
    }
  }
}
