package tocsin.server.shadow;

import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.nflog.LogEntry;
import tocsin.notify.Integration;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.AlertView;
import tocsin.routing.Route;

/// Finds what keeps Tocsin from sending a notification that Alertmanager sent. Runs on the
/// pipeline's loop.
record LocalDiagnosis(
    AlertPipeline pipeline, ReceiverGraph reach, GroupNotification copy, Instant now) {
  private static final int MAX_ALERTS = 1_000;

  /// Summarizes the copy, without expecting Tocsin to send the alerts that Alertmanager sent
  /// because of a [Difference#FORGOTTEN_INHIBITOR].
  Observation observe(Set<Labels> sentByMistake) {
    GroupNotification shared = copy.without(sentByMistake);
    Optional<String> cause = receiverProblem().or(() -> alertProblem(shared)).or(this::groupState);
    var notes = new StringJoiner(". ");
    if (!sentByMistake.isEmpty()) {
      notes.add(Difference.FORGOTTEN_INHIBITOR.text());
    }
    if (hasNothingNew(shared)) {
      notes.add(Observation.NOTHING_NEW);
    }
    return Observation.of(true, now, copy, shared.firing(), cause.orElse(notes.toString()));
  }

  /// The copy's inhibited alerts whose inhibitor Alertmanager may have forgotten, each with that
  /// inhibitor: another source of the same rule, with the same `equal` labels, has resolved.
  ///
  /// @param isRepeat whether the last copy had these alerts by mistake. The resolved source may
  ///   have left the store since
  Map<Labels, Labels> forgettableInhibitors(boolean isRepeat) {
    var found = new HashMap<Labels, Labels>();
    var resolved = new HashMap<InhibitRule, Set<List<String>>>();
    Stream.concat(copy.firing().stream(), copy.resolved().stream())
        .limit(copy.truncated() > 0 ? 0 : MAX_ALERTS)
        .forEach(target ->
            inhibitor(target)
                .filter(source -> isRepeat || hasResolvedSource(source, target, resolved))
                .ifPresent(source -> found.put(target, source)));
    return found;
  }

  private Optional<Labels> inhibitor(Labels target) {
    return pipeline
        .views()
        .alert(target.fingerprint())
        .filter(view -> view.status().silencedBy().isEmpty())
        .flatMap(view -> view.status().inhibitedBy().stream().findFirst())
        .flatMap(pipeline.views()::alert)
        .map(view -> view.alert().labels());
  }

  private boolean hasResolvedSource(
      Labels source, Labels target, Map<InhibitRule, Set<List<String>>> cache) {
    return pipeline.config().inhibitRules().stream()
        .filter(rule -> rule.inhibits(source, target))
        .anyMatch(rule ->
            cache.computeIfAbsent(rule, this::resolvedSources).contains(rule.common(target)));
  }

  /// The values of a rule's `equal` labels for which a source has resolved.
  private Set<List<String>> resolvedSources(InhibitRule rule) {
    return pipeline.views().candidates(rule.source()).stream()
        .filter(alert -> alert.isResolved(now) && rule.isSource(alert.labels()))
        .map(alert -> rule.common(alert.labels()))
        .collect(Collectors.toSet());
  }

  /// Whether Tocsin's last notification had all of these firing alerts, and awaits none of the
  /// resolutions. If it had exactly these, the digests show it, and no note is stored.
  private boolean hasNothingNew(GroupNotification shared) {
    Set<Fingerprint> notified =
        pipeline.notifications().lastNotifications(copy.groupKey(), copy.receiver()).stream()
            .max(Comparator.comparing(LogEntry::at))
            .map(LogEntry::notified)
            .orElse(Set.of());
    return copy.truncated() == 0
        && (notified.isEmpty() || notified.size() > shared.firing().size())
        && shared.firing().stream().map(Labels::fingerprint).allMatch(notified::contains)
        && shared.resolved().stream().map(Labels::fingerprint).noneMatch(notified::contains);
  }

  /// The integrations that Tocsin has for the receiver.
  List<Integration> integrations() {
    return pipeline.config().receivers().stream()
        .filter(receiver -> receiver.name().equals(copy.receiver()))
        .flatMap(receiver -> receiver.integrations().stream())
        .toList();
  }

  private Optional<String> receiverProblem() {
    if (integrations().isEmpty()) {
      return Optional.of(
          reach.escalates(copy.receiver())
              ? "In Tocsin, this receiver notifies others through its escalations"
              : "Tocsin has no integration for this receiver");
    }
    return copy.firing().isEmpty() && integrations().stream().noneMatch(Integration::sendResolved)
        ? Optional.of("send_resolved is off for this receiver in Tocsin")
        : Optional.empty();
  }

  private Optional<String> alertProblem(GroupNotification shared) {
    return shared.subject().stream()
        .limit(MAX_ALERTS)
        .flatMap(labels -> problem(labels, shared.firing().isEmpty()).stream())
        .findFirst();
  }

  private Optional<String> problem(Labels labels, boolean isListedAsResolved) {
    Optional<AlertView> known = pipeline.views().alert(labels.fingerprint());
    if (known.isEmpty()) {
      return Optional.of("Tocsin had not received " + labels);
    }
    AlertStatus status = known.get().status();
    if (!status.silencedBy().isEmpty()) {
      return Optional.of(
          "Silence %s muted %s in Tocsin".formatted(status.silencedBy().getFirst(), labels));
    }
    if (!status.inhibitedBy().isEmpty()) {
      return Optional.of(
          "Alert %s inhibited %s in Tocsin".formatted(status.inhibitedBy().getFirst(), labels));
    }
    boolean resolved = known.get().alert().isResolved(now);
    if (resolved != isListedAsResolved) {
      return Optional.of(
          labels + (resolved ? " was resolved" : " was still firing") + " in Tocsin");
    }
    return routingProblem(labels);
  }

  private Optional<String> routingProblem(Labels labels) {
    var targets = new StringJoiner(", ");
    for (Route route : pipeline.config().route().match(labels)) {
      String key = route.groupKey(route.possibleGroups(labels).getLast());
      if (route.receiver().equals(copy.receiver()) && key.equals(copy.groupKey())) {
        return Optional.empty();
      }
      targets.add(route.receiver() + " in group " + key);
    }
    return Optional.of("Tocsin routes the alert to " + targets);
  }

  private Optional<String> groupState() {
    return pipeline.explain(copy.subject().getFirst().fingerprint(), List.of()).stream()
        .flatMap(explanation -> explanation.ways().stream())
        .filter(way -> way.receiver().equals(copy.receiver()))
        .filter(way -> way.groupKey().equals(copy.groupKey()) && !way.mutedBy().isEmpty())
        .findFirst()
        .map(way ->
            "Time interval " + String.join(", ", way.mutedBy()) + " muted the route in Tocsin");
  }
}
