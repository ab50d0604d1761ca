package tocsin.server.member.services;

import java.util.ArrayList;
import java.util.List;

/// A long list that is produced in batches, so that a response can start before the list is
/// complete. One thread may read it, once.
///
/// @param <T> the element type
@FunctionalInterface
public interface BatchedList<T> {
  /// The next batch; empty at the end.
  List<T> next() throws InterruptedException;

  /// All remaining elements.
  default List<T> rest() throws InterruptedException {
    var all = new ArrayList<T>();
    for (List<T> part = next(); !part.isEmpty(); part = next()) {
      all.addAll(part);
    }
    return all;
  }
}
