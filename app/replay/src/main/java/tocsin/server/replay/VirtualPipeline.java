package tocsin.server.replay;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.alert.DirectAlerts;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.MemoryHistory;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Matcher;
import tocsin.loop.VirtualLoop;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Peers;
import tocsin.notify.Receiver;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.OnCallHost;
import tocsin.oncall.ShiftOverride;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.PipelineConfig;
import tocsin.pipeline.PipelineSettings;
import tocsin.pipeline.Views;
import tocsin.replica.LoneReplication;
import tocsin.silence.SilenceRequest;

/// The server's alert pipeline in virtual time. It captures notifications instead of sending them.
public final class VirtualPipeline {
  private final VirtualLoop loop;
  private final AlertPipeline pipeline;
  private final OnCallHost onCallHost;

  private int silences;

  /// A captured notification.
  ///
  /// @param integration its type, such as `pagerduty`
  public record Page(Instant at, String integration, SendRequest request) {
    public Notification notification() {
      return request.notification();
    }
  }

  /// Opens a pipeline with the configured integrations.
  ///
  /// @param pages receives their notifications
  public VirtualPipeline(VirtualLoop loop, PipelineConfig config, Consumer<Page> pages) {
    this(
        loop,
        captured(config, (type, request) -> pages.accept(new Page(loop.now(), type, request))));
  }

  /// Opens a pipeline whose notifiers the caller has already replaced.
  public VirtualPipeline(VirtualLoop loop, PipelineConfig simulated) {
    this.loop = loop;
    this.pipeline =
        new AlertPipeline(
            new AlertPipeline.Dependencies(
                loop,
                Runnable::run,
                new LoneReplication(),
                Peers.alone("replay"),
                new MemoryHistory(0),
                this::nextId,
                new Random(0)),
            PipelineSettings.defaults(),
            simulated,
            new PrometheusRegistry());
    this.onCallHost = pipeline.onCallHost();
    pipeline.open();
  }

  /// Adds escalation steps and schedules.
  public void use(OnCallConfig onCall, List<ShiftOverride> overrides) {
    onCallHost.rosters().restore(overrides);
    onCallHost.use(onCall);
    pipeline.use(pipeline.config());
  }

  private String nextId() {
    return "silence-" + ++silences;
  }

  private static PipelineConfig captured(
      PipelineConfig config, BiConsumer<String, SendRequest> pages) {
    var receivers = new ArrayList<Receiver>();
    for (Receiver receiver : config.receivers()) {
      List<Integration> captured =
          receiver.integrations().stream().map(each -> captured(each, pages)).toList();
      receivers.add(new Receiver(receiver.name(), receiver.labels(), captured));
    }
    return config.withReceivers(receivers);
  }

  private static Integration captured(
      Integration integration, BiConsumer<String, SendRequest> pages) {
    return integration.sendingTo(request -> {
      pages.accept(integration.name(), request);
      return new SendResult.Delivered(Map.of(), "");
    });
  }

  /// Its schedules, steps and notices.
  public OnCallHost onCallHost() {
    return onCallHost;
  }

  /// The pipeline itself.
  public AlertPipeline pipeline() {
    return pipeline;
  }

  /// Posts alerts at the loop's time.
  public void put(List<Alert> alerts) {
    CompletableFuture<Integer> _ = pipeline.put(alerts);
  }

  /// Posts an alert of the history, which also has those that Tocsin addressed to a receiver.
  void repeat(List<Alert> recorded) {
    CompletableFuture<Integer> _ =
        DirectAlerts.isDirect(recorded.getFirst().labels())
            ? pipeline.putNotices(recorded)
            : pipeline.put(recorded);
  }

  /// Creates a silence.
  public void silence(List<Matcher> matchers, Instant from, Instant until) {
    var _ =
        pipeline
            .silences()
            .put(
                new SilenceRequest(
                    Optional.empty(),
                    matchers,
                    Optional.of(from),
                    until,
                    "test",
                    "simulated",
                    Map.of()));
  }

  /// Applies a recorded acknowledgement or its withdrawal, if the alert was firing then.
  void acknowledge(Event event) {
    Optional<Alert> alert =
        views()
            .alert(event.alerts().getFirst())
            .map(AlertView::alert)
            .filter(
                found -> !found.isResolved(loop.now()) && !found.startsAt().isAfter(event.at()));
    if (alert.isEmpty()) {
      return;
    }
    if (event.kind() == Event.Kind.UNACKNOWLEDGED) {
      var _ = pipeline.acks().withdraw(alert.get(), "replay");
    } else {
      Instant end =
          event.data() instanceof EventData.Acknowledged(var until)
              ? until
              : event.at().plus(Acknowledgements.STANDARD);
      var _ = pipeline.acks().put(alert.get(), "replay", "", Duration.between(loop.now(), end));
    }
  }

  /// Read-only views of the pipeline.
  public Views views() {
    return pipeline.views();
  }
}
