package tocsin.server.environment;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import tocsin.alert.Alert;
import tocsin.cluster.PeerChannel;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.history.History;
import tocsin.loop.EventLoop;
import tocsin.oncall.Calendars;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.PipelineConfig;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.environment.Outputs;
import tocsin.server.member.environment.StartException;
import tocsin.server.metrics.ProcessMetrics;
import tocsin.server.shadow.AlertmanagerClient;
import tocsin.server.trends.TrendSearches;
import tocsin.silence.Silence;

/// The real receivers and Alertmanagers, with the telemetry that watches them.
public record ProcessOutputs(
    Telemetry telemetry,
    AlertmanagersPart alertmanagers,
    ProcessMetrics metrics,
    TrendSearches trends,
    Options.Shadow shadow,
    Calendars.Loader calendars,
    Lifecycle lifecycle)
    implements Outputs {
  @Override
  public PipelineConfig notifiers(AlertmanagerFile.Read routing) {
    metrics.watch(routing.pipeline().receivers());
    trends.serve(routing.pipeline().receivers());
    return telemetry.use(routing);
  }

  @Override
  public void relayAlertsThrough(PeerChannel peers) {
    alertmanagers.relayThrough(peers);
  }

  @Override
  public AlertmanagerClient shadowedAlertmanager() throws StartException {
    return ShadowedAlertmanager.client(shadow, lifecycle);
  }

  @Override
  public History observing(History history) {
    return telemetry.observing(history);
  }

  @Override
  public void attach(EventLoop loop, AlertPipeline pipeline) {
    telemetry.attach(loop, pipeline);
  }

  @Override
  public void traceAs(String member, Optional<PeerChannel> peers) {
    telemetry.traceAs(member, peers);
  }

  @Override
  public void evaluated(List<Alert> alerts) {
    telemetry.evaluated(alerts);
  }

  @Override
  public <T> CompletableFuture<T> ingest(List<Alert> alerts, Supplier<CompletableFuture<T>> store) {
    return telemetry.ingest(alerts, store);
  }

  @Override
  public void silenceChanged(Optional<Silence> before, Optional<Silence> after) {
    telemetry.silenceChanged(before, after);
  }
}
