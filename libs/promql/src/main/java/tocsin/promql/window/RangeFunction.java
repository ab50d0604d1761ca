package tocsin.promql.window;

import tocsin.promql.value.SampleBuffer;

/// A function of a window.
@FunctionalInterface
public interface RangeFunction {
  /// No value: a NaN that no computation gives.
  double NONE = SampleBuffer.NO_VALUE;

  /// Returns the value or [#NONE]. A histogram result is stored in the window, and 0 is returned.
  double apply(Window window);
}
