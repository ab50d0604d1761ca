package tocsin.rules.group;

import com.google.re2j.Pattern;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;

/// Finds the rules that read or write a series, among those that read pushed samples. Confined to
/// the rules loop.
public final class RuleIndex {
  private final Map<String, List<Reader>> readersByMetric = new HashMap<>();
  private final List<Reader> readersOfAnyMetric = new ArrayList<>();
  private final Map<SeriesName, List<Entry>> writers = new LinkedHashMap<>();
  private final Map<String, Entry> byKey = new LinkedHashMap<>();
  private final Map<String, List<Source>> sources = new HashMap<>();

  /// A rule and its group.
  public record Entry(RuleGroup group, Rule rule, PushedExpression expression) {}

  /// One selector of a rule.
  public record Reader(Entry entry, PushedExpression.Read read) {}

  /// A selector on which a rule's result depends.
  ///
  /// @param delay how long its samples can take to affect the rule, in milliseconds
  /// @param newestOnly whether only the newest sample counts, in every rule on the way
  public record Source(
      PushedExpression expression, PushedExpression.Read read, long delay, boolean newestOnly) {
    public boolean readsAlerts() {
      return new SeriesName(SeriesName.ALERTS, "").isReadBy(read.matchers());
    }
  }

  public RuleIndex(Collection<RuleGroup> groups) {
    for (RuleGroup group : groups) {
      for (Rule rule : group.rules()) {
        if (rule.expression() instanceof PushedExpression expression) {
          add(new Entry(group, rule, expression));
        }
      }
    }
  }

  private void add(Entry entry) {
    byKey.put(entry.rule().key(), entry);
    writers.computeIfAbsent(entry.rule().output(), _ -> new ArrayList<>()).add(entry);
    for (PushedExpression.Read read : entry.expression().reads()) {
      metricOf(read)
          .map(metric -> readersByMetric.computeIfAbsent(metric, _ -> new ArrayList<>()))
          .orElse(readersOfAnyMetric)
          .add(new Reader(entry, read));
    }
  }

  private static Optional<String> metricOf(PushedExpression.Read read) {
    return read.matchers().stream()
        .filter(each -> each.name().equals(Labels.METRIC_NAME) && each.type() == MatchType.EQUAL)
        .map(Matcher::value)
        .findFirst();
  }

  public Collection<Entry> all() {
    return byKey.values();
  }

  public Optional<Entry> get(String ruleKey) {
    return Optional.ofNullable(byKey.get(ruleKey));
  }

  /// Selects the metric names that a rule may read. Any thread may use it.
  public Predicate<String> readMetrics() {
    return readersOfAnyMetric.isEmpty()
        ? Set.copyOf(readersByMetric.keySet())::contains
        : _ -> true;
  }

  public List<Reader> readers(SeriesName name) {
    return Stream.concat(
            name.metrics().stream()
                .flatMap(metric -> readersByMetric.getOrDefault(metric, List.of()).stream()),
            readersOfAnyMetric.stream())
        .filter(reader -> name.isReadBy(reader.read().matchers()))
        .toList();
  }

  public List<Entry> writers(SeriesName name) {
    return writers.getOrDefault(name, List.of());
  }

  /// The selectors that may read a rule's results.
  public List<Reader> readers(Rule writer) {
    return readers(writer.output()).stream()
        .filter(reader -> reader.entry().rule().sharesSeriesWith(writer))
        .toList();
  }

  /// The selectors whose missing samples could keep a rule's alerts firing: its own, unless it
  /// reports absence, and those of the recording rules that it reads directly or indirectly.
  public List<Source> sources(Rule rule) {
    return sources.computeIfAbsent(
        rule.key(),
        key -> {
          var found = new ArrayList<Source>();
          get(key)
              .ifPresent(entry -> {
                addSources(rule, entry, 0, true, new HashSet<>(), found);
                found.removeIf(source ->
                    source.expression().equals(entry.expression())
                        && source.expression().reportsAbsence());
              });
          return List.copyOf(found);
        });
  }

  private void addSources(
      Rule reader,
      Entry entry,
      long downstream,
      boolean newestOnly,
      Set<Map.Entry<String, Boolean>> seen,
      List<Source> into) {
    if (!reader.sharesSeriesWith(entry.rule())
        || !seen.add(Map.entry(entry.rule().key(), newestOnly))) {
      return;
    }
    long delay = downstream + entry.group().interval().toMillis();
    for (PushedExpression.Read read : entry.expression().reads()) {
      if (!read.matchers().isEmpty()) {
        boolean newest = newestOnly && read.newestOnly();
        into.add(
            new Source(
                entry.expression(), withoutOtherTeams(read, reader, entry.rule()), delay, newest));
        recorders(read)
            .forEach(recorder -> addSources(reader, recorder, delay, newest, seen, into));
      }
    }
  }

  /// A rule without a scope may record for all teams. Of its input, only a team's own series and
  /// those of no team can hold that team's alerts.
  private static PushedExpression.Read withoutOtherTeams(
      PushedExpression.Read read, Rule reader, Rule recorder) {
    if (reader.readScope().isEmpty() || recorder.scope().isPresent()) {
      return read;
    }
    Scope scope = reader.readScope().get();
    String ownOrNone =
        scope.values().stream().map(Pattern::quote).collect(Collectors.joining("|", "", "|"));
    var matchers = new ArrayList<>(read.matchers());
    matchers.add(Matcher.promql(MatchType.MATCHES, scope.label(), ownOrNone));
    return new PushedExpression.Read(
        matchers, read.offset(), read.range(), read.reach(), read.newestOnly());
  }

  private List<Entry> recorders(PushedExpression.Read read) {
    return metricOf(read)
        .map(metric -> Stream.of(new SeriesName(metric, "")))
        .orElseGet(() -> writers.keySet().stream())
        .filter(name -> name.alert().isEmpty() && name.isReadBy(read.matchers()))
        .flatMap(name -> writers(name).stream())
        .toList();
  }
}
