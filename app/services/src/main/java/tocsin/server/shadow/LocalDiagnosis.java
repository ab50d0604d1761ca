package tocsin.server.shadow;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import tocsin.labels.Labels;
import tocsin.notify.Integration;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.AlertView;
import tocsin.routing.Route;

/// Finds what keeps Tocsin from sending a notification that Alertmanager sent. Runs on the
/// pipeline's loop.
record LocalDiagnosis(
    AlertPipeline pipeline, ReceiverGraph reach, GroupNotification copy, Instant now) {
  private static final int MAX_ALERTS = 1_000;

  String find() {
    return receiverProblem().or(this::alertProblem).or(this::groupState).orElse("");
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

  private Optional<String> alertProblem() {
    return copy.subject().stream()
        .limit(MAX_ALERTS)
        .flatMap(labels -> problem(labels).stream())
        .findFirst();
  }

  private Optional<String> problem(Labels labels) {
    Optional<AlertView> known = pipeline.views().alert(labels.fingerprint());
    if (known.isEmpty()) {
      return Optional.of("Tocsin had not received " + labels);
    }
    AlertView view = known.get();
    if (!view.status().silencedBy().isEmpty()) {
      return Optional.of(
          "Silence " + view.status().silencedBy().getFirst() + " muted " + labels + " in Tocsin");
    }
    if (!view.status().inhibitedBy().isEmpty()) {
      return Optional.of(
          "Alert "
              + view.status().inhibitedBy().getFirst()
              + " inhibited "
              + labels
              + " in Tocsin");
    }
    boolean resolved = view.alert().isResolved(now);
    if (resolved != copy.firing().isEmpty()) {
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
