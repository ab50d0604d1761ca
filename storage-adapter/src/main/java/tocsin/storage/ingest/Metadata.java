package tocsin.storage.ingest;

import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Scope;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoIn;

/// Metric metadata from senders. It keeps up to 100,000 metrics, five descriptions of each and
/// about 64 MB, and drops the rest.
public final class Metadata {
  private static final int MAX_METRICS = 100_000;
  private static final int MAX_DESCRIPTIONS = 5;
  private static final int MAX_SCOPES = 10_000;
  private static final String OWNER = "metadata";
  private static final long MAX_TOTAL_BYTES = 64_000_000;

  /// The memory overhead of one description.
  private static final long FRAME = 200;

  /// Longer help texts and units are truncated.
  private static final int MAX_BYTES = 4 * 1024;

  private static final List<String> TYPES =
      List.of(
          "unknown",
          "counter",
          "gauge",
          "histogram",
          "gaugehistogram",
          "summary",
          "info",
          "stateset");

  private final Map<String, Set<Description>> byMetric = new ConcurrentHashMap<>();
  private final Map<Scope, Metadata> byScope = new ConcurrentHashMap<>();

  /// Shared with the stores of scopes.
  private final AtomicLong size;

  private final MemoryPool memory;

  /// Creates a store that also drops what exceeds a quarter of the budget for caches.
  public Metadata(MemoryBudget budget) {
    this(budget.pool(MemoryUse.CACHES), new AtomicLong());
  }

  private Metadata(MemoryPool memory, AtomicLong size) {
    this.memory = memory;
    this.size = size;
  }

  /// The store for senders with this scope.
  public Metadata of(Scope sender) {
    if (byScope.size() >= MAX_SCOPES && !byScope.containsKey(sender)) {
      return this;
    }
    return byScope.computeIfAbsent(sender, _ -> new Metadata(memory, size));
  }

  /// One description of a metric.
  public record Description(String type, String help, String unit) {
    private long size() {
      return FRAME + help.length() + unit.length();
    }
  }

  /// Reads the current field as a help text or unit.
  public static String text(ProtoIn in) throws CorruptDataException {
    int length = in.length();
    int from = in.position();
    in.pass(length);
    return text(in.bytes(), from, length);
  }

  /// Truncates before decoding, because a small request can reference one large symbol many times.
  static String text(byte[] bytes, int from, int length) {
    int kept = Math.min(length, MAX_BYTES);
    while (kept > 0 && kept < length && (bytes[from + kept] & 0xc0) == 0x80) {
      kept--; // whole characters only
    }
    return new String(bytes, from, kept, StandardCharsets.UTF_8);
  }

  /// Stores a description.
  ///
  /// @param type the metric type's number in the remote write protocol
  public void put(String metric, int type, String help, String unit) {
    if (byMetric.size() >= MAX_METRICS && !byMetric.containsKey(metric)) {
      return;
    }
    String name = type >= 0 && type < TYPES.size() ? TYPES.get(type) : "unknown";
    var description = new Description(name, help, unit);
    byMetric.compute(metric, (_, known) -> with(description, metric, known));
  }

  private @Nullable Set<Description> with(
      Description description, String metric, @Nullable Set<Description> known) {
    if (known != null && known.contains(description)) {
      return known;
    }
    var all = known == null ? new LinkedHashSet<Description>() : new LinkedHashSet<>(known);
    long more = description.size() + (known == null ? metric.length() : 0);
    if (all.size() >= MAX_DESCRIPTIONS) {
      more -= all.removeFirst().size();
    }
    if (size.addAndGet(more) > Math.min(MAX_TOTAL_BYTES, memory.limit() / 4)) {
      size.addAndGet(-more);
      return known;
    }
    memory.add(OWNER, more);
    all.add(description);
    return all;
  }

  /// All descriptions, by metric.
  public Map<String, List<Description>> all() {
    return merged(Stream.concat(Stream.of(this), byScope.values().stream()));
  }

  /// The descriptions from senders whose scope lies within this one, by metric.
  public Map<String, List<Description>> all(Scope reader) {
    return merged(
        byScope.entrySet().stream()
            .filter(each -> reader.includes(each.getKey()))
            .map(Map.Entry::getValue));
  }

  private static Map<String, List<Description>> merged(Stream<Metadata> stores) {
    var all = new TreeMap<String, List<Description>>();
    stores.forEach(store ->
        store.byMetric.forEach((metric, descriptions) ->
            all.merge(
                metric,
                List.copyOf(descriptions),
                (one, other) -> Stream.concat(one.stream(), other.stream()).distinct().toList())));
    return all;
  }

  /// The descriptions of one metric.
  public List<Description> of(String metric) {
    return List.copyOf(byMetric.getOrDefault(metric, Set.of()));
  }
}
