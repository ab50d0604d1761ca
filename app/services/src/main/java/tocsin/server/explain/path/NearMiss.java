package tocsin.server.explain.path;

import static java.util.stream.Collectors.joining;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tocsin.server.explain.path.PathLine.Weight;

/// Something that would have applied to an alert, but for a few conditions.
///
/// Each stage lists its candidates with the conditions that failed. Only [#closest] decides which
/// of them are worth showing.
///
/// @param subject starts the sentence
/// @param held the number of its conditions that held, and that tie it to the alert
/// @param isAimed whether it seems to be written for this very alert
record NearMiss(String subject, List<Unmet> unmet, int held, boolean isAimed) {
  /// Nothing with more failed conditions is near.
  static final int MAX_UNMET = 2;

  private static final int MAX_SHOWN = 3;

  static final Comparator<NearMiss> ORDER =
      Comparator.comparing((NearMiss each) -> !each.isSlight())
          .thenComparingInt(each -> each.unmet.size())
          .thenComparing(each -> !each.isAimed)
          .thenComparingInt(each -> -each.held);

  NearMiss(String subject, List<Unmet> unmet, int held) {
    this(subject, unmet, held, false);
  }

  boolean isSlight() {
    return unmet.stream().allMatch(Unmet::isSlight);
  }

  /// Whether it has something in common with the alert: only slight conditions failed, or one
  /// failed while others held.
  boolean isNear() {
    return !unmet.isEmpty()
        && (isSlight() ? unmet.size() <= MAX_UNMET : unmet.size() == 1 && held > 0);
  }

  /// The nearest few, where equally near ones keep their order.
  static List<PathLine> closest(Stage stage, Stream<NearMiss> candidates) {
    return candidates
        .filter(NearMiss::isNear)
        .distinct()
        .sorted(ORDER)
        .limit(MAX_SHOWN)
        .map(each -> stage.missed(each.text()).weighing(each.weight()))
        .toList();
  }

  private Weight weight() {
    if (unmet.size() > 1) {
      return Weight.NONE;
    }
    if (isSlight()) {
      return Weight.LIKELY;
    }
    return isAimed ? Weight.POSSIBLE : Weight.NONE;
  }

  String text() {
    return subject
        + " did not apply, because "
        + unmet.stream().map(Unmet::text).collect(joining(", and "));
  }
}
