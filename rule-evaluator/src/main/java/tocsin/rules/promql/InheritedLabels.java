package tocsin.rules.promql;

import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.Prepared;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;

/// Finds the external labels that a rule's alerts get from the server of its samples.
///
/// A rule on series that came by OTLP is not that server's. So it lacks a label if it reads series,
/// directly or through recording rules, and none of them has it.
final class InheritedLabels {
  private static final long RECENT = Duration.ofHours(1).toMillis();

  private final Engine engine;
  private final long at;
  private final Set<String> followed = new HashSet<>();
  private Labels unseen;
  private boolean readsSeries;

  private InheritedLabels(Engine engine, Labels external, long at) {
    this.engine = engine;
    this.unseen = external;
    this.at = at;
  }

  /// Blocks.
  static Labels of(Prepared rule, long at) throws SourceException {
    Labels external = rule.engine().constantLabels(at).external();
    var search = new InheritedLabels(rule.engine(), external, at);
    search.follow(rule);
    return search.readsSeries ? external.minus(search.unseen) : external;
  }

  private void follow(Prepared query) throws SourceException {
    for (List<Matcher> selector : Selectors.of(query.expr())) {
      String metric = metricOf(selector);
      Optional<List<String>> recorders = engine.recordersOf(metric);
      if (recorders.isEmpty()) {
        read(selector);
      } else if (followed.add(metric)) {
        for (String text : recorders.get()) {
          try (Prepared recorder = engine.prepare(text)) {
            follow(recorder);
          }
        }
      }
    }
  }

  private static String metricOf(List<Matcher> selector) {
    return selector.stream()
        .filter(each -> each.name().equals(Labels.METRIC_NAME) && each.type() == MatchType.EQUAL)
        .map(Matcher::value)
        .findFirst()
        .orElse("");
  }

  private void read(List<Matcher> matchers) throws SourceException {
    if (unseen.isEmpty() || matchers.isEmpty()) {
      return;
    }
    try (SeriesSource.Selector selector = engine.source().prepare(matchers)) {
      for (SeriesSource.Series series : selector.select(at - RECENT, at).series()) {
        if (series.mayHold(at - RECENT, at)) {
          readsSeries = true;
          unseen = unseen.minus(series.labels());
          if (unseen.isEmpty()) {
            return;
          }
        }
      }
    }
  }
}
