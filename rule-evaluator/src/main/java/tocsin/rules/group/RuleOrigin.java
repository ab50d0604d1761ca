package tocsin.rules.group;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.promql.ExporterLabels;
import tocsin.promql.SourceSeries;
import tocsin.rules.Expressions;
import tocsin.rules.RuleGroupSpec;

/// How the source or tenant for which a rule runs affects its results. Thread-safe.
///
/// @param series empty for a rule that reads all sources
/// @param tenantLabel the scope's label, for a rule on a multi-tenant storage
/// @param directory empty for a rule whose storage does not follow its senders
public record RuleOrigin(
    Optional<SourceSeries> series,
    Optional<String> tenantLabel,
    Optional<SourceDirectory> directory) {
  static RuleOrigin of(Expressions expressions) {
    Optional<SourceDirectory> directory =
        expressions instanceof SourceDirectory.Holder holder
            ? holder.directory()
            : Optional.empty();
    return expressions instanceof ScopedExpressions scoped
        ? new RuleOrigin(scoped.sourceSeries(), scoped.tenantLabel(), directory)
        : new RuleOrigin(Optional.empty(), Optional.empty(), directory);
  }

  /// The source for which the rule runs; empty if it reads all.
  public Labels source() {
    return series.map(SourceSeries::source).orElse(Labels.EMPTY);
  }

  /// The sources whose alarms fire, or have just ended.
  public List<SourceDirectory.Silence> silences() {
    return directory.isPresent() ? directory.get().silences() : List.of();
  }

  /// Whether an alert says that all is well, as one that feeds a dead man's switch does.
  public boolean isAllClear(Labels alert) {
    return directory.isPresent() && directory.get().isAllClear(alert);
  }

  /// Gives a result back an exporter's own label, which the source's has replaced. It does so only
  /// if the result is then still one of the source's series. A tenant's own label gets the prefix
  /// `exported_`, as in a scrape.
  ///
  /// @param read the labels that the expression gave
  public Labels keepExporterLabels(Labels read, Labels result) {
    if (series.isEmpty()) {
      return tenantLabel.map(name -> withExported(name, read.get(name), result)).orElse(result);
    }
    ExporterLabels exporters = series.get().lookup().exporterLabels(series.get().source());
    Labels kept = result;
    for (String name : exporters.names()) {
      kept = read.has(name) ? kept.with(name, read.get(name)) : kept;
    }
    return exporters.contains(kept) ? kept : result;
  }

  private static Labels withExported(String name, String value, Labels result) {
    if (value.isEmpty() || value.equals(result.get(name))) {
      return result;
    }
    String free = "exported_" + name;
    while (result.has(free)) {
      free = "exported_" + free;
    }
    return result.with(free, value);
  }

  /// Whether an alert of a rule that reads no series, such as `Watchdog`, may fire.
  public boolean allowsWatchdog(boolean isFiring) {
    return switch (directory
        .map(all -> all.liveness(source()))
        .orElse(SourceDirectory.Liveness.ALIVE)) {
      case ALIVE -> true;
      case UNKNOWN -> isFiring;
      case DEAD -> false;
    };
  }

  /// Whether a copy was removed because of its source, while its group is still configured.
  public boolean isRetired(RuleGroupSpec removed) {
    String written = SourceGroups.writtenKey(removed);
    return series.isPresent() && directory.filter(all -> all.isCopied(written)).isPresent();
  }
}
