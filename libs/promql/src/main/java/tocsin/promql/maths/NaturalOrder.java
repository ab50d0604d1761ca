package tocsin.promql.maths;

/// Natural sort order: runs of digits compare numerically.
public final class NaturalOrder {
  private NaturalOrder() {}

  /// Compares two texts.
  public static int compare(String a, String b) {
    return tocsin.labels.NaturalOrder.compare(a, b);
  }
}
