package tocsin.integration;

import java.util.List;
import tocsin.labels.Labels;

/// Computes the common labels or annotations of a notification.
public final class CommonLabels {
  private CommonLabels() {}

  /// The pairs that every set contains.
  public static Labels of(List<Labels> all) {
    if (all.isEmpty()) {
      return Labels.EMPTY;
    }
    Labels first = all.getFirst();
    return first.filter(name ->
        all.stream().allMatch(each -> each.has(name) && each.get(name).equals(first.get(name))));
  }
}
