package tocsin.promql;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Selection;
import tocsin.promql.source.SeriesSource.Selector;
import tocsin.promql.source.SourceException;

/// Finds the [ConstantLabels] of the embedded store, or of a part of it. They are a function of the
/// stored samples, so all members find the same. Thread-safe.
public final class ConstantLabelFinder {
  private static final List<Matcher> UP = List.of(Matcher.equal(Labels.METRIC_NAME, "up"));

  /// Evaluations within this time share one result, unless a target is added.
  private static final long STEP = Duration.ofSeconds(10).toMillis();

  private static final int MAX_CACHED = 64;
  private static final int MAX_PARTS = 10_000;

  /// The last targets of silent servers decide for this long.
  private static final long SILENCE = Duration.ofDays(1).toMillis();

  private final SeriesSource source;
  private final Supplier<Settings> settings;
  private final Map<Object, ConstantLabelFinder> parts = new ConcurrentHashMap<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Selector recent;
  private final Selector old;
  private final Map<Long, ConstantLabels> byStep = new HashMap<>();
  private Selection selection = Selection.EMPTY;
  private TargetLabels targets = new TargetLabels(List.of());

  /// What the configuration says.
  ///
  /// @param enabled false while a member would give other results for the same rules
  /// @param external the labels of `external_labels`. If there are any, alerts get no others
  /// @param recorded for each metric that rules write, the expressions of its recording rules
  public record Settings(boolean enabled, Labels external, Map<String, List<String>> recorded) {}

  /// @param source lacks the members' own `up`. Its selectors are never closed
  public ConstantLabelFinder(SeriesSource source, Supplier<Settings> settings) {
    this.source = source;
    this.settings = settings;
    this.recent = source.prepare(UP);
    this.old = source.prepare(UP);
  }

  /// The finder for the series of some teams.
  public ConstantLabelFinder confinedTo(Scope scope) {
    return part(scope, () -> ScopedSource.of(source, scope));
  }

  /// The finder for the series of one source.
  public ConstantLabelFinder forSource(Labels labels) {
    return part(labels, () -> new SourceSeries(source, labels));
  }

  /// A request can name any tenant, so the cache is bounded. A rule keeps its own finder.
  private ConstantLabelFinder part(Object key, Supplier<SeriesSource> series) {
    if (parts.size() >= MAX_PARTS) {
      parts.clear();
    }
    return parts.computeIfAbsent(key, _ -> new ConstantLabelFinder(series.get(), settings));
  }

  public Settings settings() {
    return settings.get();
  }

  /// The constant labels at a time. Blocks.
  public ConstantLabels at(long atMillis) throws SourceException {
    Settings now = settings.get();
    if (!now.enabled()) {
      return ConstantLabels.NONE;
    }
    lock.lock();
    try {
      ConstantLabels found = find(Math.min(atMillis, Long.MAX_VALUE - STEP) / STEP + 1);
      return now.external().isEmpty() ? found : new ConstantLabels(found.all(), Labels.EMPTY);
    } finally {
      lock.unlock();
    }
  }

  @SuppressWarnings("ReferenceEquality") // An unchanged selection is the same instance.
  private ConstantLabels find(long step) throws SourceException {
    long at = Math.max(step * STEP, Long.MIN_VALUE + 2 * SILENCE);
    Selection now = recent.select(at - TargetLabels.REMEMBERED, at);
    if (now != selection) {
      selection = now;
      targets = new TargetLabels(now.series());
      byStep.clear();
    }
    ConstantLabels known = byStep.get(step);
    if (known != null) {
      return known;
    }
    Optional<ConstantLabels> live = targets.at(at);
    ConstantLabels found =
        live.isPresent()
            ? live.get()
            : new TargetLabels(old.select(at - SILENCE, at).series())
                .atLastScrape(at - SILENCE, at);
    if (byStep.size() == MAX_CACHED) {
      byStep.clear();
    }
    // A series exists just before its first sample does.
    if (live.isPresent() || now.series().isEmpty() || !found.all().isEmpty()) {
      byStep.put(step, found);
    }
    return found;
  }
}
