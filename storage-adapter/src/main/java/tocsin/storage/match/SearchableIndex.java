package tocsin.storage.match;

import org.roaringbitmap.RoaringBitmap;
import tocsin.promql.source.CancellationCheck;

/// The index operations that a search needs. Returned bitmaps must not be modified.
public interface SearchableIndex {
  /// All series.
  RoaringBitmap all();

  /// The series that have a label, whatever its value.
  RoaringBitmap having(String name);

  /// The number of values of a label; 0 if [#value] is not supported.
  default int valuesToTest(String name) {
    return 0;
  }

  /// Returns a series' value for a label, or the empty string.
  default String value(int series, String name) {
    throw new UnsupportedOperationException("this index cannot look up a series' labels");
  }

  /// Adds the series that match the test, ignoring its negation.
  void addNamed(ValueTest test, RoaringBitmap into, CancellationCheck cancellationCheck);
}
