package tocsin.storage.match;

import java.util.Comparator;
import java.util.List;
import org.roaringbitmap.IntIterator;
import org.roaringbitmap.RoaringBitmap;
import tocsin.promql.source.CancellationCheck;

/// Evaluates matchers on an index. It intersects the postings of matchers that require their label,
/// then subtracts what the others exclude.
public final class Search {
  private Search() {}

  /// Returns a new bitmap of the matching series.
  public static RoaringBitmap matching(
      SearchableIndex index, List<ValueTest> tests, CancellationCheck cancellationCheck) {
    RoaringBitmap result = null;
    for (ValueTest test : bestFirst(tests)) {
      if (test.matchesAbsent()) {
        continue;
      }
      if (result == null) {
        result = passing(index, test, cancellationCheck);
      } else if (areFew(result, index, test)) {
        result = tested(result, index, test, cancellationCheck);
      } else {
        result.and(passing(index, test, cancellationCheck));
      }
      if (result.isEmpty()) {
        return result;
      }
    }
    RoaringBitmap left = result == null ? index.all().clone() : result;
    for (ValueTest test : tests) {
      if (test.matchesAbsent() && areFew(left, index, test)) {
        left = tested(left, index, test, cancellationCheck);
      } else if (test.matchesAbsent()) {
        left.andNot(failing(index, test, cancellationCheck));
      }
    }
    return left;
  }

  /// Puts matchers with literal values before those that must scan all values.
  private static List<ValueTest> bestFirst(List<ValueTest> tests) {
    return tests.stream().sorted(Comparator.comparing(test -> test.words() == null)).toList();
  }

  /// Whether fewer series are left than there are values to run an expression on.
  private static boolean areFew(RoaringBitmap left, SearchableIndex index, ValueTest test) {
    return test.words() == null
        && !test.namesEverything()
        && left.getCardinality() < index.valuesToTest(test.name());
  }

  private static RoaringBitmap tested(
      RoaringBitmap left,
      SearchableIndex index,
      ValueTest test,
      CancellationCheck cancellationCheck) {
    var passing = new RoaringBitmap();
    for (IntIterator each = left.getIntIterator(); each.hasNext(); ) {
      cancellationCheck.spend(ValueTest.WORK);
      int series = each.next();
      if (test.passes(index.value(series, test.name()))) {
        passing.add(series);
      }
    }
    return passing;
  }

  /// The series that have the label, with a value that passes.
  private static RoaringBitmap passing(
      SearchableIndex index, ValueTest test, CancellationCheck cancellationCheck) {
    if (test.isNegative()) {
      RoaringBitmap rest = index.having(test.name()).clone();
      rest.andNot(named(index, test, cancellationCheck));
      return rest;
    }
    return test.namesEverything()
        ? index.having(test.name()).clone()
        : named(index, test, cancellationCheck);
  }

  /// The series that have the label, with a value that does not pass.
  private static RoaringBitmap failing(
      SearchableIndex index, ValueTest test, CancellationCheck cancellationCheck) {
    if (test.isNegative()) {
      return named(index, test, cancellationCheck);
    }
    if (test.namesEverything()) {
      return new RoaringBitmap();
    }
    RoaringBitmap rest = index.having(test.name()).clone();
    rest.andNot(named(index, test, cancellationCheck));
    return rest;
  }

  private static RoaringBitmap named(
      SearchableIndex index, ValueTest test, CancellationCheck cancellationCheck) {
    if (test.namesEverything()) {
      return index.having(test.name());
    }
    var union = new RoaringBitmap();
    index.addNamed(test, union, cancellationCheck);
    return union;
  }
}
