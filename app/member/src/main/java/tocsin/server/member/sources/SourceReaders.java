package tocsin.server.member.sources;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.config.settings.PerSource;
import tocsin.config.settings.Storages;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.ExporterLabels;
import tocsin.promql.SourceSeries;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.promql.Selectors;

/// Finds out whether a live rule reads the samples of a source. Not thread-safe.
final class SourceReaders {
  /// The series of a source are those from this time before its last sample.
  private static final Duration WINDOW = Duration.ofHours(1);

  private final SeriesSource store;
  private final ParserOptions syntax;
  private final Map<Labels, Answer> answers = new HashMap<>();
  private final Map<Set<Labels>, Boolean> outside = new HashMap<>();
  private Instant outsideAt = Instant.EPOCH;

  private record Answer(List<RuleGroupSpec> groups, Instant lastSample, boolean isRead) {}

  SourceReaders(SeriesSource store, ParserOptions syntax) {
    this.store = store;
    this.syntax = syntax;
  }

  /// Forgets all other sources.
  void retain(Set<Labels> sources) {
    answers.keySet().retainAll(sources);
  }

  /// A rule that is copied for the source counts even if it reads no series. Blocks.
  boolean isRead(Labels source, Instant lastSample, SourceMonitor.Situation at)
      throws SourceException {
    List<RuleGroupSpec> groups = groups(at);
    Answer answer = answers.get(source);
    if (answer == null
        || !answer.lastSample().equals(lastSample)
        || !answer.groups().equals(groups)) {
      answer = new Answer(groups, lastSample, search(groups, source, lastSample, at));
      answers.put(source, answer);
    }
    return answer.isRead();
  }

  private static List<RuleGroupSpec> groups(SourceMonitor.Situation at) {
    return at.config().liveRules().stream()
        .filter(group -> at.config().settings().storages().of(group).equals(Storages.LOCAL))
        .toList();
  }

  /// Those of the live rules that read all sources.
  private Set<List<Matcher>> selectors(SourceMonitor.Situation at) {
    var selectors = new HashSet<List<Matcher>>();
    for (RuleGroupSpec group : groups(at)) {
      if (PerSource.of(at.config().settings().perSource(), group).isEmpty()) {
        group.rules().stream()
            .flatMap(rule -> Selectors.of(Parser.parse(rule.expression(), syntax)).stream())
            .forEach(each ->
                selectors.add(group.readScope().map(team -> team.confine(each)).orElse(each)));
      }
    }
    return selectors;
  }

  /// Whether a live rule reads a target that is scraped, and belongs to none of some sources. The
  /// answer is reused for a minute. Blocks.
  boolean readsTargetOutside(Set<Labels> stopped, SourceMonitor.Situation at)
      throws SourceException {
    Instant minute = at.now().truncatedTo(ChronoUnit.MINUTES);
    if (!minute.equals(outsideAt)) {
      outside.clear();
      outsideAt = minute;
    }
    Boolean isRead = outside.get(stopped);
    if (isRead == null) {
      Predicate<Labels> isOutside =
          series -> stopped.stream().noneMatch(source -> SourceSeries.hasLabels(series, source));
      List<Labels> living =
          at.targets().stream()
              .filter(target -> !target.hasEnded())
              .map(ScrapedTarget::labels)
              .filter(isOutside)
              .toList();
      isRead = readsSeriesOf(living, isOutside, at.now(), at);
      outside.put(stopped, isRead);
    }
    return isRead;
  }

  private boolean search(
      List<RuleGroupSpec> groups, Labels source, Instant last, SourceMonitor.Situation at)
      throws SourceException {
    for (RuleGroupSpec group : groups) {
      if (PerSource.of(at.config().settings().perSource(), group)
          .filter(entry -> entry.allows(source))
          .isPresent()) {
        return true;
      }
    }
    Set<List<Matcher>> selectors = selectors(at);
    List<Matcher> sent = SourceActivity.sentBy(source, SourceActivity.notIn(at.found().written()));
    for (List<Matcher> selector : selectors) {
      if (hasSeries(Stream.concat(selector.stream(), sent.stream()).toList(), last)) {
        return true;
      }
    }
    if (at.infersSources() && !source.isEmpty() && readsItsExporters(source, last, at)) {
      return true;
    }
    // Once the samples have passed their retention, any selector may have read them.
    return !selectors.isEmpty() && !hasSeries(sent, last);
  }

  /// An exporter's own `cluster` replaces that of its source, but the series keeps its target.
  private boolean readsItsExporters(Labels source, Instant last, SourceMonitor.Situation at)
      throws SourceException {
    List<Labels> targets =
        select(SourceActivity.sentBy(source, SourceActivity.UP), last).stream()
            .map(SeriesSource.Series::labels)
            .toList();
    Predicate<Labels> hasNoSource =
        series ->
            at.inferred().stream()
                .noneMatch(other -> !other.isEmpty() && SourceSeries.hasLabels(series, other));
    return readsSeriesOf(targets, hasNoSource, last, at);
  }

  private boolean readsSeriesOf(
      List<Labels> up, Predicate<Labels> counts, Instant last, SourceMonitor.Situation at)
      throws SourceException {
    var targets = new HashSet<Labels>();
    up.forEach(each -> targets.add(ExporterLabels.targetOf(each)));
    targets.remove(Labels.EMPTY);
    Matcher notWritten = SourceActivity.notIn(at.found().written());
    for (List<Matcher> selector : selectors(at)) {
      if (select(Stream.concat(selector.stream(), Stream.of(notWritten)).toList(), last).stream()
          .map(SeriesSource.Series::labels)
          .filter(series -> targets.contains(ExporterLabels.targetOf(series)))
          .anyMatch(counts)) {
        return true;
      }
    }
    return false;
  }

  private boolean hasSeries(List<Matcher> matchers, Instant last) throws SourceException {
    return !select(matchers, last).isEmpty();
  }

  private List<SeriesSource.Series> select(List<Matcher> matchers, Instant last)
      throws SourceException {
    try (SeriesSource.Selector selector = store.prepare(matchers)) {
      return selector
          .select(last.minus(WINDOW).toEpochMilli(), last.plusSeconds(1).toEpochMilli())
          .series();
    }
  }
}
