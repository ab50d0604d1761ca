package tocsin.storage.ingest;

import java.util.ArrayList;
import java.util.List;

/// Collects the first errors of a request, and counts the rest.
public final class Reasons {
  private static final int MAX_COUNT = 25;

  private final List<String> first = new ArrayList<>();
  private long more;

  /// Adds a reason.
  public void add(String reason) {
    if (first.size() < MAX_COUNT) {
      first.add(reason);
    } else {
      more++;
    }
  }

  /// Whether there are no errors.
  public boolean isEmpty() {
    return first.isEmpty();
  }

  /// Returns the first errors, followed by the count of the others.
  public List<String> toList() {
    var all = new ArrayList<>(first);
    if (more > 0) {
      all.add("and " + more + " more");
    }
    return all;
  }
}
