package tocsin.rules.memory;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;

/// Stored samples overlaid with the results of a replay. Metrics that the replay writes are read
/// only from the replay.
public final class Overlay implements SeriesSource {
  private final SeriesSource history;
  private final SeriesSource replayed;
  private final Set<String> names;

  /// Creates an overlay.
  ///
  /// @param names the metrics that the replay writes
  public Overlay(SeriesSource history, SeriesSource replayed, Set<String> names) {
    this.history = history;
    this.replayed = replayed;
    this.names = Set.copyOf(names);
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    for (Matcher matcher : matchers) {
      if (matcher.name().equals(Labels.METRIC_NAME) && matcher.type() == MatchType.EQUAL) {
        boolean fromReplay = names.contains(matcher.value());
        return (fromReplay ? replayed : history).prepare(matchers);
      }
    }
    return new Both(history.prepare(matchers), replayed.prepare(matchers));
  }

  private final class Both implements Selector {
    private final Selector below;
    private final Selector above;
    private @Nullable Selection lastBelow;
    private @Nullable Selection lastAbove;
    private Selection last = Selection.EMPTY;

    private Both(Selector below, Selector above) {
      this.below = below;
      this.above = above;
    }

    @Override
    @SuppressWarnings("ReferenceEquality") // An unchanged selection is the same instance.
    public Selection select(
        long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
        throws SourceException {
      Selection old = below.select(fromExclusive, toInclusive, cancellationCheck);
      Selection fromReplay = above.select(fromExclusive, toInclusive, cancellationCheck);
      if (old == lastBelow && fromReplay == lastAbove) {
        return last;
      }
      var series = new ArrayList<Series>(fromReplay.series());
      for (Series each : old.series()) {
        if (!names.contains(each.labels().get(Labels.METRIC_NAME))) {
          series.add(each);
        }
      }
      series.sort(Comparator.comparing(Series::labels));
      lastBelow = old;
      lastAbove = fromReplay;
      last = new Selection(List.copyOf(series), old.warnings());
      return last;
    }

    @Override
    public void close() {
      below.close();
      above.close();
    }
  }
}
