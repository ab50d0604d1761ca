package tocsin.rules.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.ReplicaLabels;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.Rename;
import tocsin.rules.AlertState;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expression;

/// Decides which alerts the results of one evaluation are. Used off the rules loop.
///
/// A result continues an alert if only constant, external, renamed or replica labels differ. An
/// alert that was sent keeps its labels, because others would be a new alert to its receivers. Any
/// other gets the labels that a new alert would, and keeps its timer.
public final class AlertIdentities {
  private final Expression expression;
  private final long sampleMillis;
  private final Instant slot;
  private final Labels external;
  private final ConstantLabels constant;
  private final Map<Labels, List<KnownAlert>> byKey = new HashMap<>();
  private @Nullable Labels inherited;

  /// Blocks.
  ///
  /// @param external the labels that every alert gets when it is sent
  public AlertIdentities(
      Expression expression,
      List<KnownAlert> known,
      Labels external,
      Instant slot,
      long sampleMillis)
      throws EvaluationException {
    this.expression = expression;
    this.sampleMillis = sampleMillis;
    this.slot = slot;
    this.external = external;
    this.constant = expression.constantLabels(sampleMillis);
    for (KnownAlert alert : known) {
      byKey.computeIfAbsent(key(alert.result()), _ -> new ArrayList<>(1)).add(alert);
    }
  }

  /// The external labels that the samples' server seems to have.
  Labels labelsOfServer() {
    return constant.external();
  }

  private Labels key(Labels result) {
    Labels current = Rename.apply(constant.renames(), result);
    return ReplicaLabels.asScraped(current)
        .minus(constant.all())
        .minus(external)
        .without(ReplicaLabels.NAMES);
  }

  private List<KnownAlert> continuedBy(Labels result) {
    List<KnownAlert> alike = byKey.getOrDefault(key(result), List.of());
    return alike.size() == 1 && alike.getFirst().result().equals(result)
        ? alike
        : alike.stream().filter(alert -> mayBeOneSender(alert.result(), result)).toList();
  }

  /// Senders that keep their replica labels, such as agents, have alerts of their own.
  private static boolean mayBeOneSender(Labels a, Labels b) {
    return ReplicaLabels.NAMES.stream()
        .allMatch(name ->
            a.get(name).isEmpty()
                || b.get(name).isEmpty()
                || isSameOrShard(a.get(name), b.get(name)));
  }

  /// Of the replica `main-shard-1-0`, a recorded series keeps `main-shard-1`.
  private static boolean isSameOrShard(String a, String b) {
    return a.equals(b) || a.startsWith(b + "-") || b.startsWith(a + "-");
  }

  /// Whether a result continues an alert that its receivers have as firing.
  boolean isOpen(Labels result) {
    return continuedBy(result).stream().anyMatch(alert -> alert.sentUntil().isAfter(slot));
  }

  /// The state that a result continues, if it is pending or firing.
  Optional<AlertState> stateOf(Labels result) {
    return continuedBy(result).stream()
        .flatMap(alert -> alert.state().stream())
        .filter(state -> !state.activeAt().isAfter(slot))
        .min(Comparator.comparing(AlertState::activeAt));
  }

  /// The alerts of some results. Several results can be one alert, and a result continues the
  /// alerts of all replicas that it has replaced. Blocks.
  public List<AlertResult> alertsOf(List<AlertResult> results) throws EvaluationException {
    var alerts = LinkedHashMap.<Labels, AlertResult>newLinkedHashMap(results.size());
    for (AlertResult result : results) {
      List<KnownAlert> continued = continuedBy(result.result());
      Instant end = firstEnd(continued);
      for (KnownAlert alert : continued) {
        if (alert.sentUntil().equals(end) && end.isAfter(slot)) {
          alerts.putIfAbsent(
              alert.labels(), result.as(alert.labels(), timer(alert.labels(), continued, result)));
        }
      }
      if (!end.isAfter(slot)) {
        Labels labels = newLabels(ReplicaLabels.asScraped(result.labels()), continued);
        alerts.putIfAbsent(labels, result.as(labels, timer(labels, continued, result)));
      }
    }
    return List.copyOf(alerts.values());
  }

  /// Only a past evaluation can have several sent incidents ahead of it. It belongs to the first.
  private Instant firstEnd(List<KnownAlert> continued) {
    Instant first = null;
    for (KnownAlert alert : continued) {
      if (alert.sentUntil().isAfter(slot) && (first == null || alert.sentUntil().isBefore(first))) {
        first = alert.sentUntil();
      }
    }
    return first == null ? Instant.MIN : first;
  }

  /// The state that an alert takes over from one with other labels.
  private Optional<AlertState> timer(
      Labels labels, List<KnownAlert> continued, AlertResult result) {
    for (KnownAlert alert : continued) {
      if (alert.labels().equals(labels) && alert.state().isPresent()) {
        return Optional.empty();
      }
    }
    return continued.isEmpty() ? Optional.empty() : stateOf(result.result());
  }

  /// A resolution is repeated for a while, and would end an alert that is sent with its labels.
  private Labels newLabels(Labels own, List<KnownAlert> continued) throws EvaluationException {
    Labels labels = own;
    if (!constant.external().filter(name -> !own.has(name)).isEmpty()) {
      if (inherited == null) {
        inherited = expression.inheritedLabels(sampleMillis);
      }
      var merged = inherited.toBuilder();
      own.forEachLabel(merged::set);
      labels = merged.build();
    }
    for (KnownAlert alert : continued) {
      if (alert.labels().minus(external).equals(labels.minus(external))) {
        return alert.labels();
      }
    }
    return labels;
  }
}
