package tocsin.labels;

import java.util.Comparator;

/// Upstream's order of label sets: smaller sets first, then by the first difference, where a set
/// that lacks a name comes first.
///
/// `{b="1"}` therefore precedes `{a="1"}`. The order decides which alerts a truncated notification
/// keeps.
public final class LabelOrder implements Comparator<Labels> {
  /// The single instance.
  public static final Comparator<Labels> UPSTREAM = new LabelOrder();

  private LabelOrder() {}

  @Override
  public int compare(Labels a, Labels b) {
    if (a.size() != b.size()) {
      return Integer.compare(a.size(), b.size());
    }
    for (int i = 0; i < a.size(); i++) {
      int names = Labels.BYTE_ORDER.compare(a.name(i), b.name(i));
      if (names != 0) {
        return -names;
      }
      int values = Labels.BYTE_ORDER.compare(a.value(i), b.value(i));
      if (values != 0) {
        return values;
      }
    }
    return 0;
  }
}
