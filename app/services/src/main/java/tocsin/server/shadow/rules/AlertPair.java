package tocsin.server.shadow.rules;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.InheritedTimer;
import tocsin.rules.RuleAlert;

/// An alert on both sides. Either may lack it.
///
/// @param ours more than one if several of the rule's alerts are sent with the same labels
record AlertPair(List<Side> ours, Optional<Side> theirs) {
  /// The states of an alert, in the order in which it passes them.
  enum State {
    INACTIVE,
    PENDING,
    FIRING
  }

  /// The alert on one side.
  ///
  /// @param notified the labels that it is sent with; empty if relabeling drops it
  record Side(
      Labels labels,
      Labels notified,
      State state,
      Instant activeAt,
      Optional<RulePair.Theirs> from) {}

  State ourState() {
    return ours.stream().map(Side::state).max(Comparator.naturalOrder()).orElse(State.INACTIVE);
  }

  State theirState() {
    return theirs.map(Side::state).orElse(State.INACTIVE);
  }

  /// The labels that the server sends it with, or else Tocsin.
  Labels labels() {
    return theirs
        .map(Side::notified)
        .filter(labels -> !labels.isEmpty())
        .orElseGet(() -> ours.getFirst().notified());
  }

  /// Pairs the alerts of a rule that both sides have. Alerts that neither would send are left out.
  static List<AlertPair> of(RulePair rule, Labelling local, Set<String> ignored) {
    var ours = new LinkedHashMap<Labels, List<Side>>();
    for (RuleAlert alert : rule.ours().orElseThrow().rule().alerts()) {
      AlertState state = alert.state().orElseThrow();
      Labels notified = local.notified(alert.labels()).without(ignored);
      ours.computeIfAbsent(notified.isEmpty() ? alert.labels() : notified, _ -> new ArrayList<>())
          .add(
              new Side(
                  alert.labels(),
                  notified,
                  state instanceof AlertState.Firing ? State.FIRING : State.PENDING,
                  state.activeAt(),
                  Optional.empty()));
    }
    var pairs = new ArrayList<AlertPair>();
    var left = new ArrayList<Side>();
    for (Side theirs : theirAlerts(rule, ignored)) {
      List<Side> same = ours.remove(theirs.notified());
      if (same == null) {
        left.add(theirs);
      } else {
        pairs.add(new AlertPair(same, Optional.of(theirs)));
      }
    }
    var labels = new LabelComparison(rule, local, ignored);
    var similar = new LinkedHashMap<Labels, List<List<Side>>>();
    ours.values()
        .forEach(sides ->
            similar
                .computeIfAbsent(labels.core(sides.getFirst().labels()), _ -> new ArrayList<>())
                .add(sides));
    for (Side theirs : left) {
      List<List<Side>> candidates = similar.getOrDefault(labels.core(theirs.labels()), List.of());
      pairs.add(
          new AlertPair(
              candidates.isEmpty() ? List.of() : candidates.removeFirst(), Optional.of(theirs)));
    }
    similar
        .values()
        .forEach(rest -> rest.forEach(sides -> pairs.add(new AlertPair(sides, Optional.empty()))));
    pairs.removeIf(pair ->
        Stream.concat(pair.ours.stream(), pair.theirs.stream())
            .allMatch(side -> side.notified().isEmpty()));
    return pairs;
  }

  private static Collection<Side> theirAlerts(RulePair rule, Set<String> ignored) {
    var alerts = new LinkedHashMap<Labels, Side>();
    for (RulePair.Theirs theirs : rule.theirs()) {
      for (Server.Alert alert : theirs.rule().alerts()) {
        Labels notified = theirs.server().labelling().notified(alert.labels()).without(ignored);
        alerts.merge(
            notified.isEmpty() ? alert.labels() : notified,
            new Side(
                alert.labels(),
                notified,
                alert.firing() ? State.FIRING : State.PENDING,
                alert.activeAt(),
                Optional.of(theirs)),
            (one, other) -> other.activeAt().isBefore(one.activeAt()) ? other : one);
      }
    }
    return alerts.values();
  }

  /// The timers that continue the server's: for each of our pending alerts whose condition the
  /// server has seen for longer, and since before `limit`.
  List<InheritedTimer> timers(RulePair.Ours rule, Instant limit) {
    Side other = theirs.orElse(null);
    if (other == null
        || !other.activeAt().isAfter(Instant.EPOCH)
        || !other.activeAt().isBefore(limit)
        || Definitions.expression(rule, other.from().orElseThrow()).isPresent()) {
      return List.of();
    }
    return ours.stream()
        .filter(own -> own.state() == State.PENDING && own.activeAt().isAfter(other.activeAt()))
        .map(own ->
            new InheritedTimer(
                rule.group().spec().key(),
                rule.rule().spec().identity(),
                own.labels(),
                own.activeAt(),
                other.activeAt()))
        .toList();
  }
}
