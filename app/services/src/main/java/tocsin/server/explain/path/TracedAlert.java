package tocsin.server.explain.path;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.Explanation;
import tocsin.routing.Route;

/// The alert whose path is traced.
///
/// @param events its history up to `at`, oldest first
/// @param stored its state in the pipeline; empty for a past time, and once it is forgotten
/// @param at the time that is explained
public record TracedAlert(
    Labels labels, List<Event> events, Optional<Explanation> stored, Instant at) {
  /// Its state in the pipeline, if it fires now.
  Optional<Explanation> current() {
    return stored.filter(found -> found.state().equals("firing"));
  }

  /// An expiry gets into the history only at the next flush.
  boolean hasExpired() {
    return stored
        .map(found -> found.state().equals("expired"))
        .orElseGet(() -> latest().stream().anyMatch(each -> each.kind() == Event.Kind.EXPIRED));
  }

  /// When an alert that has expired did so.
  Instant expiredAt() {
    if (stored.isPresent()) {
      return stored.get().alert().alert().endsAt();
    }
    return last(latest(), event -> event.kind() == Event.Kind.EXPIRED)
        .map(event -> expiry(event).orElse(event.at()))
        .orElse(at);
  }

  /// When the sender of an alert that has expired last posted it.
  Instant lastRefresh() {
    if (stored.isPresent()) {
      return stored.get().alert().alert().updatedAt();
    }
    for (Event event : latest()) {
      if (event.description() instanceof Detail.Expired(Instant refreshed)) {
        return refreshed;
      }
    }
    return expiredAt();
  }

  boolean hasEnded() {
    return stored.isPresent()
        ? current().isEmpty()
        : latest().stream().anyMatch(TracedAlert::isEnd);
  }

  Labels annotations() {
    return current().map(found -> found.alert().alert().annotations()).orElse(Labels.EMPTY);
  }

  /// Whether an event is the arrival of an alert through the API.
  public static boolean isPosting(Event event) {
    return event.kind() == Event.Kind.RECEIVED
        && event.data() instanceof EventData.Lifetime times
        && !times.fromRule();
  }

  static boolean isEnd(Event event) {
    return event.kind() == Event.Kind.RESOLVED || event.kind() == Event.Kind.EXPIRED;
  }

  /// The events since it last started to fire.
  List<Event> latest() {
    int start = 0;
    boolean ended = false;
    for (int i = 0; i < events.size(); i++) {
      Event event = events.get(i);
      if (event.kind() == Event.Kind.RECEIVED && (ended || expiry(event).isPresent())) {
        start = i;
        ended = false;
      }
      ended |= isEnd(event);
    }
    return events.subList(start, events.size());
  }

  static Optional<Instant> expiry(Event event) {
    return event.data() instanceof EventData.Lifetime times ? times.expiredAt() : Optional.empty();
  }

  /// The events before [#latest].
  List<Event> earlier() {
    return events.subList(0, events.size() - latest().size());
  }

  Instant start() {
    return latest().stream().findFirst().map(Event::at).orElse(at);
  }

  /// The last moment at which it fired.
  Instant until() {
    return current().isPresent()
        ? at
        : latest().stream().filter(TracedAlert::isEnd).findFirst().map(Event::at).orElse(at);
  }

  /// Whether an event is of its group on a route.
  boolean isOn(Route route, Event event) {
    return route.receiver().equals(event.receiver())
        && route.possibleKeys(labels).contains(event.group());
  }

  boolean isPage(Event event) {
    return event.kind().isDelivery()
        && event.firing().contains(labels.fingerprint())
        && !Detail.Sent.isShadow(event.description())
        && !Detail.Sent.leftOut(event.description(), labels.fingerprint());
  }

  /// The time at which near misses are judged: that of its last notification, if it had one.
  Instant decidedAt() {
    return last(latest(), this::isPage).map(Event::at).orElseGet(this::until);
  }

  /// What muted it at its last flush.
  Optional<Event> lastMuting() {
    return last(latest(), each -> each.kind().isMuting() || isPage(each))
        .filter(each -> each.kind().isMuting());
  }

  List<String> silencedBy() {
    return current()
        .map(found -> found.alert().status().silencedBy())
        .orElseGet(() ->
            lastMuting().map(Event::description).orElse(null) instanceof Detail.Silenced(var ids)
                ? ids
                : List.of());
  }

  List<Fingerprint> inhibitedBy() {
    return current()
        .map(found -> found.alert().status().inhibitedBy())
        .orElseGet(() ->
            lastMuting().map(Event::description).orElse(null)
                    instanceof Detail.Inhibited(var sources, _)
                ? sources
                : List.of());
  }

  boolean isMuted() {
    return current()
        .map(found ->
            found.alert().status().state() == AlertStatus.State.SUPPRESSED
                || found.ways().stream().anyMatch(route -> !route.mutedBy().isEmpty()))
        .orElseGet(() -> latest().stream().anyMatch(each -> each.kind().isMuting()));
  }

  static Optional<Event> last(List<Event> events, Predicate<Event> wanted) {
    return events.reversed().stream().filter(wanted).findFirst();
  }
}
