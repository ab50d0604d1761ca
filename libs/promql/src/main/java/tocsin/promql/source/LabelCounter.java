package tocsin.promql.source;

/// Receives the number of series of each label value. No series can be created meanwhile, so it
/// must not block.
@FunctionalInterface
public interface LabelCounter {
  void count(String name, String value, int series);
}
