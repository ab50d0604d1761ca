package tocsin.rules.group;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import tocsin.labels.Labels;
import tocsin.promql.ExporterLabels;

/// What rules need to know about sources. It changes without a reload. Thread-safe.
public final class SourceDirectory implements ExporterLabels.Lookup {
  private volatile Map<Labels, ExporterLabels> exporters = Map.of();
  private volatile Set<String> copiedGroups = Set.of();
  private volatile Function<Labels, Liveness> liveness = _ -> Liveness.ALIVE;

  private volatile Supplier<List<Silence>> silences = List::of;
  private volatile Predicate<Labels> isAllClear = _ -> false;

  /// The expressions of a storage whose senders are followed.
  public interface Holder {
    Optional<SourceDirectory> directory();
  }

  /// A source whose alarm fires, or has just ended.
  ///
  /// @param source empty for all senders together
  /// @param lastSample its last one before the silence, if that is known
  /// @param isOver whether the source is back and its alarm has ended
  public record Silence(Labels source, Optional<Instant> lastSample, boolean isOver) {}

  /// Whether a source's server would still send the alerts of rules that read no series.
  public enum Liveness {
    ALIVE,
    /// Its samples are overdue, but this member may only have missed them.
    UNKNOWN,
    DEAD
  }

  /// The directory behind a lookup. A replay has none.
  public static Optional<SourceDirectory> of(ExporterLabels.Lookup lookup) {
    return lookup instanceof SourceDirectory directory ? Optional.of(directory) : Optional.empty();
  }

  @Override
  public ExporterLabels exporterLabels(Labels source) {
    return exporters.getOrDefault(source, ExporterLabels.NONE);
  }

  /// Takes the result of a search. One thread at a time.
  ///
  /// @param groups the keys of the groups that run for each source, as they were written
  public void use(Map<Labels, ExporterLabels> found, Set<String> groups) {
    var next = new HashMap<>(found);
    next.replaceAll(
        (source, now) -> now.equals(exporterLabels(source)) ? exporterLabels(source) : now);
    exporters = next;
    copiedGroups = groups;
  }

  /// Sets what judges sources. Until then, all are alive.
  ///
  /// @param judge gets no labels for a rule that reads all sources
  public void judgeBy(Function<Labels, Liveness> judge, Supplier<List<Silence>> silent) {
    liveness = judge;
    silences = silent;
  }

  /// Sets what recognizes the alerts that say that all is well, by the labels that rules give them.
  public void findAllClearBy(Predicate<Labels> test) {
    isAllClear = test;
  }

  boolean isAllClear(Labels alert) {
    return isAllClear.test(alert);
  }

  List<Silence> silences() {
    return silences.get();
  }

  Liveness liveness(Labels source) {
    return liveness.apply(source);
  }

  boolean isCopied(String writtenKey) {
    return copiedGroups.contains(writtenKey);
  }
}
