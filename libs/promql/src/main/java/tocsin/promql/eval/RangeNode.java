package tocsin.promql.eval;

import org.jspecify.annotations.Nullable;
import tocsin.promql.ast.Expr.Extension;
import tocsin.promql.value.SampleBuffer;

/// An expression that returns a range vector.
interface RangeNode {
  /// The ranges for each step of a grid.
  Ranges ranges(Run run, Grid grid);

  Extension extension();

  /// Reads series one at a time, and locates their windows.
  interface Ranges {
    Shape shape();

    Place place();

    /// The samples of a row, without stale markers, valid until the next is read.
    SampleBuffer read(int row);

    /// Null unless the caller may keep the window of a single step for the next evaluation.
    default @Nullable Updates updates() {
      return null;
    }
  }

  /// What a caller needs to bring the windows that it kept up to date.
  interface Updates {
    /// The oldest timestamp at which samples may differ since the last `Updates` of this node.
    long changedFrom();

    /// Like [Ranges#read], for a part of the window.
    SampleBuffer read(int row, long fromExclusive, long toInclusive);
  }

  /// Where windows lie.
  ///
  /// @param at the moment that `@` names
  /// @param range the length of a window in milliseconds
  /// @param before how much earlier samples are seen, for the value at the left edge
  /// @param after how much later samples are seen, for the value at the right edge
  record Place(Grid grid, @Nullable Long at, long offset, long range, long before, long after) {
    long end(int step) {
      return (at == null ? grid.at(step) : at) - offset;
    }
  }
}
