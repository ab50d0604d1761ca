package tocsin.promql.eval;

/// An expression that returns a scalar.
interface ScalarNode {
  /// The number at each step of a grid.
  double[] scalar(Run run, Grid grid);
}
