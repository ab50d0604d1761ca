package tocsin.server.explain;

import static tocsin.labels.Quoting.quote;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.history.Event;
import tocsin.history.EventQuery;
import tocsin.history.StoredEvent;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.pipeline.ConfiguredReach;
import tocsin.reason.Reason;
import tocsin.server.explain.path.RunningConfig;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.explain.path.SimilarNames;

/// What one receiver got in the day before a time, and which alerts were routed to it.
final class ReceiverActivity {
  private static final Duration PERIOD = Duration.ofHours(24);
  private static final int MAX_EVENTS = 5_000;

  /// The most alerts whose labels are looked up. They are those of the newest events.
  private static final int MAX_ALERTS = 500;

  private final ExplainSource source;
  private final String receiver;
  private final boolean hasMatchers;
  private final boolean isCut;

  /// The matching alerts, those of the newest event first.
  private final Map<Fingerprint, Labels> alerts = new LinkedHashMap<>();

  /// By alert name, the notifications that listed it.
  private final Map<String, Integer> countByName = new HashMap<>();

  private int notifications;

  ReceiverActivity(
      ExplainSource source, String receiver, List<Matcher> matchers, Optional<Instant> at) {
    this.source = source;
    this.receiver = receiver;
    this.hasMatchers = !matchers.isEmpty();
    Instant time = at.orElseGet(source::now);
    EventQuery query = EventQuery.ALL.since(time.minus(PERIOD)).receiver(receiver);
    List<Event> events =
        source
            .history()
            .newest(at.isPresent() ? query.before(time.plusNanos(1)) : query)
            .limit(MAX_EVENTS)
            .map(StoredEvent::event)
            .toList();
    List<Fingerprint> ids =
        events.stream()
            .flatMap(event -> event.alerts().stream())
            .distinct()
            .limit(MAX_ALERTS)
            .toList();
    this.isCut = events.size() == MAX_EVENTS || (hasMatchers && ids.size() == MAX_ALERTS);
    var known = new HashMap<Fingerprint, Labels>();
    source.labels(Set.copyOf(ids)).forEach(labels -> known.put(labels.fingerprint(), labels));
    source
        .history()
        .newest(EventQuery.ALL.alerts(Set.copyOf(ids)).labels(List.of()).since(time.minus(PERIOD)))
        .limit(MAX_EVENTS)
        .forEach(stored ->
            known.putIfAbsent(stored.event().labels().fingerprint(), stored.event().labels()));
    for (Fingerprint id : ids) {
      Labels labels = known.get(id);
      if (labels != null && Matcher.all(matchers, labels)) {
        alerts.put(id, labels);
      }
    }
    events.stream().filter(ReceiverActivity::isNotification).forEach(this::count);
  }

  private static boolean isNotification(Event event) {
    return event.kind() == Event.Kind.DELIVERED
        && event.description() instanceof Detail.Sent sent
        && !sent.shadow()
        && !sent.isOnlyLogged();
  }

  private void count(Event notification) {
    Set<String> names =
        notification.alerts().stream()
            .map(alerts::get)
            .filter(Objects::nonNull)
            .map(labels -> labels.get(Labels.ALERT_NAME))
            .collect(Collectors.toSet());
    names.forEach(name -> countByName.merge(name, 1, Integer::sum));
    if (!hasMatchers || !names.isEmpty()) {
      notifications++;
    }
  }

  /// The alerts, beginning with those of the name that was notified most often.
  List<Fingerprint> alerts() {
    return alerts.values().stream()
        .sorted(
            Comparator.comparingInt(
                labels -> -countByName.getOrDefault(labels.get(Labels.ALERT_NAME), 0)))
        .map(Labels::fingerprint)
        .toList();
  }

  /// How many notifications the receiver got, and for which alerts.
  String summary() {
    List<String> names =
        countByName.entrySet().stream()
            .sorted(
                Map.Entry.<String, Integer>comparingByValue()
                    .reversed()
                    .thenComparing(Map.Entry.comparingByKey()))
            .map(entry -> ShortForms.cut(entry.getKey()) + ": " + entry.getValue())
            .toList();
    String count = notifications == 0 ? "no" : (isCut ? "at least " : "") + notifications;
    return "Receiver %s got %s%s notification%s in 24h%s"
        .formatted(
            quote(receiver),
            count,
            hasMatchers ? " matching" : "",
            notifications == 1 ? "" : "s",
            names.size() > 1 ? " (" + ShortForms.some(names) + ")" : "");
  }

  /// Why the receiver had no alerts.
  Cause idle() {
    // A team must not learn which receivers others have.
    Optional<RunningConfig> config =
        source.running(Optional.empty()).filter(running -> running.scope().isEmpty());
    if (config.isPresent() && !config.get().reach().names().contains(receiver)) {
      List<String> similar = SimilarNames.find(receiver, config.get().reach().names());
      return new Cause(
          Reason.UNKNOWN,
          "No receiver is named "
              + quote(receiver)
              + (similar.isEmpty() ? "" : ". Did you mean " + String.join(" or ", similar) + "?"));
    }
    boolean isUnused = config.isPresent() && !isReached(config.get());
    return new Cause(Reason.UNKNOWN, summary())
        .and(
            isUnused
                ? "no route, step or fallback leads there"
                : "no " + (hasMatchers ? "such " : "") + "alert was routed to it");
  }

  private boolean isReached(RunningConfig config) {
    Set<String> routed = ConfiguredReach.routed(config.pipeline().route());
    return routed.contains(receiver) || config.reach().othersOfAll(routed).contains(receiver);
  }
}
