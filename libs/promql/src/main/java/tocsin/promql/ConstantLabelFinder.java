package tocsin.promql;

import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.source.ConstantLabels;
import tocsin.promql.source.Rename;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Selection;
import tocsin.promql.source.SeriesSource.Selector;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;

/// Follows the targets of the embedded store, or of a part of it, from which [QueryTargets] finds
/// the [ConstantLabels] of each query. They are a function of the stored samples, so all members
/// find the same. Thread-safe.
public final class ConstantLabelFinder {
  /// The metric in which members record that all targets have had a `label` with one `value`.
  /// Alerts go on getting such a label when a sender without it appears.
  public static final String REMEMBERED = "tocsin_external_label_info";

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
  private final Selector remembered;
  private final Map<Long, Targets> byStep = new HashMap<>();
  private Selection selection = Selection.EMPTY;
  private RenameSearch renameSearch = new RenameSearch(List.of());
  private List<Rename> renames = List.of();
  private TargetLabels targets = new TargetLabels(List.of());
  private Map<Labels, List<Series>> byTarget = Map.of();

  /// All targets at one time.
  ///
  /// @param ofAll the labels that they all have. Alerts also get the remembered ones for which no
  ///   target has another value
  /// @param byTarget their `up` by `job` and `instance`; empty if they are so alike that every
  ///   query has the same constant labels. It is the same instance while the targets stay the same
  /// @param remembered see [#remembered]
  record Targets(
      ConstantLabels ofAll, Map<Labels, List<Series>> byTarget, Set<Labels> remembered) {}

  /// What the configuration says.
  ///
  /// @param external the labels of `external_labels`. If there are any, alerts get no others
  /// @param recorded for each metric that rules write, the expressions of its recording rules
  public record Settings(Labels external, Map<String, List<String>> recorded) {}

  /// @param source lacks the members' own `up`. Its selectors are never closed
  public ConstantLabelFinder(SeriesSource source, Supplier<Settings> settings) {
    this(source, settings, source.prepare(List.of(Matcher.equal(Labels.METRIC_NAME, REMEMBERED))));
  }

  private ConstantLabelFinder(
      SeriesSource source, Supplier<Settings> settings, Selector remembered) {
    this.remembered = remembered;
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
    return parts.computeIfAbsent(
        key, _ -> new ConstantLabelFinder(series.get(), settings, remembered));
  }

  public Settings settings() {
    return settings.get();
  }

  /// The labels that all targets have at a time. Blocks.
  public ConstantLabels at(long atMillis) throws SourceException {
    return targetsAt(atMillis).ofAll();
  }

  /// Each label that all targets have had, as members have recorded it in the last day. Blocks.
  public Set<Labels> remembered(long atMillis) throws SourceException {
    return remembered(atMillis, at(atMillis).renames());
  }

  private Set<Labels> remembered(long at, List<Rename> since) throws SourceException {
    var found = new HashSet<Labels>();
    var last = new SampleBuffer();
    for (Series series : remembered.select(at - SILENCE, at).series()) {
      last.clear();
      series.last(at - SILENCE, at, last);
      Labels labels = series.labels();
      if (last.size() > 0 && labels.has("label") && labels.has("value")) {
        Labels label = Labels.of(labels.get("label"), labels.get("value"));
        found.add(label);
        found.add(Rename.apply(since, label));
      }
    }
    found.removeIf(label -> label.size() != 1);
    return found;
  }

  Targets targetsAt(long atMillis) throws SourceException {
    lock.lock();
    try {
      return find(Math.min(atMillis, Long.MAX_VALUE - STEP) / STEP + 1);
    } finally {
      lock.unlock();
    }
  }

  @SuppressWarnings("ReferenceEquality") // An unchanged selection is the same instance.
  private Targets find(long step) throws SourceException {
    long at = Math.max(step * STEP, Long.MIN_VALUE + 2 * SILENCE);
    Selection now = recent.select(at - TargetLabels.REMEMBERED, at);
    boolean hasChanged = now != selection;
    if (hasChanged) {
      selection = now;
      renameSearch = new RenameSearch(now.series());
      byStep.clear();
    }
    Targets known = byStep.get(step);
    if (known != null) {
      return known;
    }
    List<Rename> current = renameSearch.at(at);
    if (hasChanged || !current.equals(renames)) {
      use(current);
    }
    Optional<ConstantLabels> live = targets.at(at);
    ConstantLabels shared =
        live.isPresent()
            ? live.get()
            : new TargetLabels(old.select(at - SILENCE, at).series())
                .atLastScrape(at - SILENCE, at);
    Set<Labels> earlier = byTarget.isEmpty() ? Set.of() : remembered(at, renames);
    Labels external = shared.external();
    for (Labels label : earlier) {
      if (targets.haveOnly(label, at)) {
        external = external.with(label.name(0), label.value(0));
      }
    }
    var found = new Targets(new ConstantLabels(shared.all(), external, renames), byTarget, earlier);
    if (byStep.size() == MAX_CACHED) {
      byStep.clear();
    }
    // A series exists just before its first sample does.
    if (live.isPresent() || now.series().isEmpty() || !shared.all().isEmpty()) {
      byStep.put(step, found);
    }
    return found;
  }

  private void use(List<Rename> current) {
    renames = current;
    var onlyRenames = new ConstantLabels(Labels.EMPTY, Labels.EMPTY, renames);
    List<Series> up =
        renames.isEmpty()
            ? selection.series()
            : new JoinedByConstantLabels(source, onlyRenames, _ -> false).join(selection.series());
    targets = new TargetLabels(up);
    boolean areAlike =
        up.stream().map(each -> TargetLabels.ofServer(each.labels())).distinct().limit(2).count()
            < 2;
    byTarget =
        areAlike
            ? Map.of()
            : up.stream()
                .collect(Collectors.groupingBy(each -> ExporterLabels.targetOf(each.labels())));
  }

  /// Whether a label of a target may be one that its server has added.
  public static boolean mayBeExternal(String name) {
    return !TargetLabels.IDENTITY.contains(name) && !TargetLabels.KUBERNETES.contains(name);
  }
}
