package tocsin.storage.head;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import tocsin.labels.Labels;
import tocsin.memory.Admission;
import tocsin.memory.MemoryPool;
import tocsin.storage.match.ValueTest;

/// A bounded store of the newest exemplars of all series. As in Prometheus, those of one series
/// must arrive in order.
public final class Exemplars {
  private static final int MAX_CHARACTERS = 128;

  /// The size in bytes above which labels exceed the character limit in any script.
  public static final int MAX_BYTES = 4 * MAX_CHARACTERS;

  private static final long EXEMPLAR_BYTES = 320;
  private static final String OWNER = "exemplars";

  private final int limit;
  private final MemoryPool memory;
  private final ReentrantLock lock = new ReentrantLock();
  private final ArrayDeque<Labels> order = new ArrayDeque<>();
  private final Map<Labels, ArrayDeque<Exemplar>> bySeries = new HashMap<>();

  Exemplars(int limit, MemoryPool memory) {
    this.memory = memory;
    this.limit = limit;
  }

  /// One exemplar.
  public record Exemplar(Labels labels, double value, long timestampMillis) {
    boolean sameAs(Exemplar other) {
      return timestampMillis == other.timestampMillis
          && Double.doubleToRawLongBits(value) == Double.doubleToRawLongBits(other.value)
          && labels.equals(other.labels);
    }

    boolean isBefore(Exemplar other) {
      return timestampMillis < other.timestampMillis
          || (timestampMillis == other.timestampMillis && value < other.value);
    }
  }

  /// The exemplars of a series, oldest first.
  public record OfSeries(Labels series, List<Exemplar> exemplars) {
    /// Copies the list.
    public OfSeries {
      exemplars = List.copyOf(exemplars);
    }
  }

  /// The result of adding an exemplar.
  public enum Outcome {
    /// Stored.
    KEPT,
    /// Already stored.
    SAME,
    /// Older than the last one of its series.
    OUT_OF_ORDER,
    /// Its labels exceed the length limit.
    TOO_LONG,
    /// Exemplar storage is turned off.
    DISABLED;

    /// Prometheus's error message for this outcome, or the empty string.
    public String message() {
      return switch (this) {
        case KEPT, SAME, DISABLED -> "";
        case OUT_OF_ORDER -> "out of order exemplar";
        case TOO_LONG ->
            "label length for exemplar exceeds maximum of " + MAX_CHARACTERS + " UTF-8 characters";
      };
    }
  }

  /// Adds an exemplar of a series.
  Outcome add(Labels series, Exemplar exemplar) {
    if (limit == 0) {
      return Outcome.DISABLED;
    }
    if (characters(exemplar.labels()) > MAX_CHARACTERS) {
      return Outcome.TOO_LONG;
    }
    lock.lock();
    try {
      ArrayDeque<Exemplar> own = bySeries.get(series);
      if (own != null && own.getLast().sameAs(exemplar)) {
        return Outcome.SAME;
      }
      if (own != null && exemplar.isBefore(own.getLast())) {
        return own.stream().anyMatch(exemplar::sameAs) ? Outcome.SAME : Outcome.OUT_OF_ORDER;
      }
      if (order.size() >= limit
          || (!order.isEmpty() && !memory.fits(OWNER, EXEMPLAR_BYTES, Admission.NEW))) {
        dropOldest();
      }
      if (!order.isEmpty() && memory.available() == 0) {
        dropOldest(); // Shrinks while other uses need the memory.
      }
      memory.add(OWNER, EXEMPLAR_BYTES);
      bySeries.computeIfAbsent(series, _ -> new ArrayDeque<>(2)).add(exemplar);
      order.add(series);
      return Outcome.KEPT;
    } finally {
      lock.unlock();
    }
  }

  private static int characters(Labels labels) {
    int count = 0;
    for (int i = 0; i < labels.size(); i++) {
      String name = labels.name(i);
      String value = labels.value(i);
      count += name.codePointCount(0, name.length());
      count += value.codePointCount(0, value.length());
    }
    return count;
  }

  private void dropOldest() {
    Labels series = order.remove();
    memory.add(OWNER, -EXEMPLAR_BYTES);
    ArrayDeque<Exemplar> own = bySeries.get(series);
    if (own != null) {
      own.remove();
      if (own.isEmpty()) {
        bySeries.remove(series);
      }
    }
  }

  /// Visits all exemplars in order of arrival.
  void each(BiConsumer<Labels, Exemplar> consumer) {
    lock.lock();
    try {
      var next = new HashMap<Labels, Iterator<Exemplar>>();
      bySeries.forEach((series, own) -> next.put(series, own.iterator()));
      for (Labels series : order) {
        Iterator<Exemplar> of = next.get(series);
        if (of != null && of.hasNext()) {
          consumer.accept(series, of.next());
        }
      }
    } finally {
      lock.unlock();
    }
  }

  void clear() {
    lock.lock();
    try {
      memory.add(OWNER, -EXEMPLAR_BYTES * order.size());
      order.clear();
      bySeries.clear();
    } finally {
      lock.unlock();
    }
  }

  /// Finds the exemplars in an inclusive range for the series that match any selector, in label
  /// order.
  public List<OfSeries> find(List<List<ValueTest>> selections, long from, long to) {
    var found = new TreeMap<Labels, List<Exemplar>>();
    lock.lock();
    try {
      bySeries.forEach((series, all) -> {
        if (selections.stream().anyMatch(tests -> ValueTest.pass(tests, series))) {
          List<Exemplar> within = within(all, from, to);
          if (!within.isEmpty()) {
            found.put(series, within);
          }
        }
      });
    } finally {
      lock.unlock();
    }
    var sorted = new ArrayList<OfSeries>(found.size());
    found.forEach((series, exemplars) -> sorted.add(new OfSeries(series, exemplars)));
    return sorted;
  }

  private static List<Exemplar> within(Iterable<Exemplar> all, long from, long to) {
    var within = new ArrayList<Exemplar>();
    for (Exemplar each : all) {
      if (each.timestampMillis() >= from && each.timestampMillis() <= to) {
        within.add(each);
      }
    }
    return within;
  }
}
