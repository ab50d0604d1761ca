package tocsin.server.events;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.List;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.config.alertmanager.EventOutput;
import tocsin.history.Event;
import tocsin.http.Network;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertView;
import tocsin.routing.Route;
import tocsin.silence.Silence;

/// Turns what happens in the pipeline into Alertmanager's events.
public final class EventRecorder implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(EventRecorder.class);

  private final EventWriter writer;

  /// Opens the outputs and records the start-up event.
  ///
  /// @param instance the host name
  /// @param position this member's position among its peers
  public EventRecorder(
      List<EventOutput.Named> outputs,
      String instance,
      IntSupplier position,
      Network network,
      PrometheusRegistry registry) {
    writer = new EventWriter(instance, position, network, registry);
    use(outputs);
    writer.record(EventType.ALERTMANAGER_STARTUP_EVENT, EventPayloads::startup);
  }

  /// Replaces the outputs.
  public void use(List<EventOutput.Named> outputs) {
    try {
      writer.use(outputs);
    } catch (IllegalArgumentException e) {
      LOG.atError()
          .addKeyValue("err", e.getMessage())
          .log("Failed to reload event recorder outputs; keeping existing outputs");
    }
  }

  /// Records the events for an entry of the history. Call it on the pipeline's loop, once the
  /// change has been applied.
  public void observe(Event event, AlertPipeline pipeline) {
    Stream<AlertView> alerts =
        event.alerts().stream().flatMap(id -> pipeline.views().alert(id).stream());

    switch (event.kind()) {
      case RECEIVED ->
          alerts.forEach(view ->
              writer.record(
                  EventType.ALERT_CREATED, () -> EventPayloads.created(view.alert(), event.at())));
      case GROUPED ->
          alerts.forEach(view -> inGroups(EventType.ALERT_GROUPED, view.alert(), event, pipeline));
      case RESOLVED, EXPIRED ->
          alerts.forEach(view -> inGroups(EventType.ALERT_RESOLVED, view.alert(), event, pipeline));
      case SILENCED -> alerts.forEach(view -> silenced(view, pipeline));
      case INHIBITED -> alerts.forEach(view -> inhibited(view, pipeline));
      default -> {}
    }
  }

  private void inGroups(EventType type, Alert alert, Event event, AlertPipeline pipeline) {
    for (Route route : pipeline.config().route().match(alert.labels())) {
      if (event.group().isEmpty() || isRouteOf(route, alert, event.group(), event.receiver())) {
        Labels group = pipeline.notifications().groupLabels(route, alert);
        writer.record(type, () -> EventPayloads.inGroup(alert, route, group, event.at()));
      }
    }
  }

  private static boolean isRouteOf(Route route, Alert alert, String group, String receiver) {
    return route.receiver().equals(receiver) && route.possibleKeys(alert.labels()).contains(group);
  }

  private void silenced(AlertView view, AlertPipeline pipeline) {
    Labels target = view.alert().labels();
    for (String id : view.status().silencedBy()) {
      pipeline
          .silences()
          .get(id)
          .ifPresent(silence ->
              writer.record(
                  EventType.SILENCE_MUTED_ALERT, () -> EventPayloads.silenced(target, silence)));
    }
  }

  private void inhibited(AlertView view, AlertPipeline pipeline) {
    Labels target = view.alert().labels();
    List<InhibitRule> rules = pipeline.config().inhibitRules();
    for (Fingerprint id : view.status().inhibitedBy()) {
      pipeline
          .views()
          .alert(id)
          .map(source -> source.alert().labels())
          .ifPresent(source ->
              writer.record(
                  EventType.INHIBITION_MUTED_ALERT,
                  () -> EventPayloads.inhibited(target, source, rules)));
    }
  }

  /// Records a delivered notification.
  public void delivered(Notification sent, Integration integration, Route root) {
    writer.record(
        EventType.NOTIFICATION,
        () -> EventPayloads.notification(sent, integration, routeOf(sent, root)));
  }

  private static Optional<Route> routeOf(Notification sent, Route root) {
    return sent.alerts().stream()
        .limit(1)
        .flatMap(alert ->
            root.match(alert.labels()).stream()
                .filter(route -> isRouteOf(route, alert, sent.groupKey(), sent.receiver())))
        .findFirst();
  }

  /// Records a change that a client made to a silence. An expiry is an update.
  public void silenceChanged(SilenceChange change, Silence silence) {
    writer.record(
        change == SilenceChange.CREATE ? EventType.SILENCE_CREATED : EventType.SILENCE_UPDATED,
        () -> EventPayloads.silence(silence));
  }

  /// Records the shutdown event and drains the outputs.
  @Override
  public void close() {
    writer.record(EventType.ALERTMANAGER_SHUTDOWN_EVENT, ProtoMessage::new);
    writer.close();
  }
}
