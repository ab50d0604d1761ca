package tocsin.server.member.environment;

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
import tocsin.rules.AlertSink;
import tocsin.server.shadow.AlertmanagerClient;
import tocsin.silence.Silence;

/// The programs that a member sends to.
public interface Outputs {
  /// The configuration that the pipeline runs for these routes, with the notifiers to call.
  PipelineConfig notifiers(AlertmanagerFile.Read routing);

  /// The external Alertmanagers, which get the alerts of rules before any relabelling.
  AlertSink alertmanagers();

  /// Lets the peers post to an external Alertmanager that this member cannot reach, and the other
  /// way round.
  void relayAlertsThrough(PeerChannel peers);

  /// Connects to the Alertmanager that shadow mode follows.
  AlertmanagerClient shadowedAlertmanager() throws StartException;

  /// Downloads the calendars of schedules.
  Calendars.Loader calendars();

  /// A history that also shows its new events to tracing and the event recorder.
  History observing(History history);

  /// Lets the event recorder see a new pipeline.
  void attach(EventLoop loop, AlertPipeline pipeline);

  /// Gives tracing the member's name, and a channel for trace context. Called before [#notifiers].
  default void traceAs(String member, Optional<PeerChannel> peers) {}

  /// Shows tracing the alerts that an evaluation of rules has just produced.
  default void evaluated(List<Alert> alerts) {}

  /// Shows the event recorder a silence before and after a request.
  default void silenceChanged(Optional<Silence> before, Optional<Silence> after) {}

  /// Runs a write of alerts to the pipeline, which tracing may record.
  <T> CompletableFuture<T> ingest(List<Alert> alerts, Supplier<CompletableFuture<T>> store);
}
