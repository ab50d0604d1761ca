package tocsin.server.explain;

import static tocsin.server.explain.LiveData.print;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.ValueType;
import tocsin.reason.Reason;
import tocsin.server.explain.RuleSource.Value;

/// Compares the labels on the two sides of a binary operation.
///
/// @param left not empty
/// @param right not empty
public record JoinAnalysis(Expr.Binary binary, List<Value> left, List<Value> right) {
  /// The labels by which a series finds its partner.
  static Labels key(Expr.Binary binary, Labels labels) {
    if (binary.left().type() == ValueType.SCALAR || binary.right().type() == ValueType.SCALAR) {
      return Labels.EMPTY;
    }
    Expr.Matching matching = binary.matching();
    return matching.on()
        ? labels.retain(matching.labels())
        : labels.without(matching.labels()).without(Set.of(Labels.METRIC_NAME));
  }

  /// Whether any series has a partner.
  public boolean matches() {
    Set<Labels> keys = keys(left).collect(Collectors.toSet());
    return keys(right).anyMatch(keys::contains);
  }

  private Stream<Labels> keys(List<Value> side) {
    return side.stream().map(each -> key(binary, each.labels()));
  }

  /// Whether the sides are matched by a label that one of them lacks altogether.
  public boolean lacksLabels() {
    return !names(keys(left)).equals(names(keys(right)));
  }

  /// Says why no series has a partner.
  public Cause mismatch() {
    return new Cause(
        Reason.JOIN_MISMATCH,
        "%s and %s have no series with matching labels: %s"
            .formatted(print(binary.left()), print(binary.right()), difference()));
  }

  /// How the labels of the sides differ.
  String difference() {
    var details = new ArrayList<String>();
    lacking(binary.left(), left, right).ifPresent(details::add);
    lacking(binary.right(), right, left).ifPresent(details::add);
    if (details.isEmpty()) {
      details.add(
          "the left has %s, the right %s"
              .formatted(
                  keys(left).sorted().findFirst().orElseThrow(),
                  keys(right).sorted().findFirst().orElseThrow()));
    }
    return String.join(", and ", details);
  }

  private Optional<String> lacking(Expr expr, List<Value> side, List<Value> other) {
    Set<String> missing = names(keys(other));
    missing.removeAll(names(keys(side)));
    return lacks(expr, missing);
  }

  /// Reports the labels that `group_left` or `group_right` cannot copy.
  public Optional<Cause> uncopiedLabels() {
    Expr.Matching matching = binary.matching();
    boolean fromLeft = matching.cardinality() == Expr.Cardinality.ONE_TO_MANY;
    Set<String> copied = new TreeSet<>(matching.include());
    copied.removeAll(names((fromLeft ? left : right).stream().map(Value::labels)));
    return lacks(fromLeft ? binary.left() : binary.right(), copied)
        .map(text ->
            new Cause(
                Reason.JOIN_MISMATCH,
                text + ", which " + (fromLeft ? "group_right" : "group_left") + " copies"));
  }

  /// Reports labels in `on` that neither side has, so that they do not restrict the join.
  public Optional<Cause> idleLabels() {
    Set<String> idle =
        new TreeSet<>(binary.matching().on() ? binary.matching().labels() : List.of());
    idle.removeAll(names(Stream.concat(keys(left), keys(right))));
    return idle.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Cause(
                Reason.JOIN_MISMATCH,
                "neither %s nor %s has %s, on which they are joined"
                    .formatted(print(binary.left()), print(binary.right()), labels(idle))));
  }

  private static Optional<String> lacks(Expr expr, Set<String> names) {
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(print(expr) + " lacks " + labels(names));
  }

  private static String labels(Set<String> names) {
    return (names.size() == 1 ? "the label " : "the labels ") + String.join(", ", names);
  }

  /// The label names of any of these series, sorted.
  public static Set<String> names(Stream<Labels> series) {
    var names = new TreeSet<String>();
    series.forEach(labels -> labels.forEachLabel((name, _) -> names.add(name)));
    return names;
  }
}
