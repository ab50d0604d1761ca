package tocsin.server.shadow.rules;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Operator;
import tocsin.rules.promql.Selectors;
import tocsin.server.explain.LiveData;
import tocsin.server.shadow.rules.Cause.Reason;

/// Finds out why one expression gives different results, by comparing the samples that its
/// selectors read on both sides.
final class InputDiagnosis {
  /// The default lookback.
  private static final Duration WINDOW = Duration.ofMinutes(5);

  /// How far back a series that is absent is looked for.
  private static final String SEARCH = "1h";

  /// Up to this many series of a selector are compared sample by sample.
  private static final int MAX_SAMPLED = 2_000;

  /// Up to this many are compared by their labels.
  private static final int MAX_SERIES = 20_000;

  private final Round round;
  private final RulePair.Ours rule;
  private final Server server;
  private final Series.Source storage;
  private final Labels result;
  private final Instant at;

  /// The labels that remote write adds and the rule sees.
  private final Labels external;

  /// Reported only if no series that the server has explains the difference.
  private Optional<Cause> lastResort = Optional.empty();

  private boolean sampled = true;

  /// @param result the labels that the differing result has from its input
  InputDiagnosis(Round round, RulePair.Ours rule, Server server, Labels result, Instant at) {
    this.round = round;
    this.rule = rule;
    this.server = server;
    this.storage = round.local().storageOf(rule.group().spec());
    this.result = result;
    this.at = at;
    this.external = server.labelling().external().without(rule.source().toMap().keySet());
  }

  Cause cause() throws IOException {
    Optional<Cause> ofInput = firstCause(this::compare);
    if (ofInput.isPresent()) {
      return ofInput.get();
    }
    var joins = new BrokenJoins(round, rule, server, at);
    Optional<Cause> join = joins.find();
    if (join.isPresent()) {
      return join.get();
    }
    boolean chained = round.readsRecorded(rule);
    if (lastResort
        .filter(cause -> !chained || cause.reason() != Reason.OTHER_REPLICA)
        .isPresent()) {
      return lastResort.get();
    }
    if (chained || givesSameResult()) {
      return new Cause(
          Reason.TIMING,
          "Both sides have the same input, but evaluate at different times within the"
              + " interval, or with another query_offset.");
    }
    Optional<Cause> union = joins.find(Operator.OR::equals);
    if (union.isPresent()) {
      return union.get();
    }
    return sampled
        ? new Cause(
            Reason.QUERY_ENGINE,
            "Both sides have the same input, but the server computes another result."
                + " Tocsin follows Prometheus 3, from which Prometheus 2 and MetricsQL"
                + " differ in places.")
        : new Cause(
            Reason.UNKNOWN,
            "Both sides have the same input series, but there are too many to compare"
                + " their samples.");
  }

  /// Why Tocsin lacks a series that the rule reads in the server; empty if it has all. This finds
  /// the rules that are quiet on both sides, but could fire only in the server.
  Optional<Cause> missingInput() throws IOException {
    round.requireSamples(rule, server);
    return firstCause(this::missingInput);
  }

  private interface SelectorCheck {
    Optional<Cause> of(List<Matcher> matchers, Duration reach) throws IOException;
  }

  private Optional<Cause> firstCause(SelectorCheck check) throws IOException {
    Expr expression = round.local().parse(rule.expression());
    List<List<Matcher>> selectors = Selectors.of(expression);
    List<Duration> reaches = Selectors.reaches(expression);
    for (int i = 0; i < selectors.size(); i++) {
      Optional<Cause> cause =
          selectors.get(i).isEmpty()
              ? Optional.empty()
              : check.of(selectors.get(i), reaches.get(i));
      if (cause.isPresent()) {
        return cause;
      }
    }
    return Optional.empty();
  }

  private Optional<Cause> missingInput(List<Matcher> matchers, Duration reach) throws IOException {
    String selector = selector(matchers);
    long ours = count(storage, selector);
    long theirs = count(server.storage(), selector);
    if (Math.max(ours, theirs) > MAX_SERIES) {
      return ours < theirs
          ? Optional.of(
              new Cause(
                  Reason.SERIES_NOT_RECEIVED,
                  "%s selects %d series in Tocsin, and %d in the server."
                      .formatted(selector, ours, theirs)))
          : Optional.empty();
    }
    // The sides may see a series begin and end up to an interval apart.
    List<Series> own = storage.query(recent(selector), at);
    Set<Labels> known = byLabels(own).keySet();
    for (Series series : server.storage().query(selector, at.minus(rule.group().interval()))) {
      if (!known.contains(key(series.labels()))) {
        Optional<Cause> matcher = externalMatcher(matchers);
        return matcher.isPresent() ? matcher : Optional.of(absent(series, selector, own));
      }
    }
    return reach.compareTo(WINDOW) > 0 ? history(selector, reach) : Optional.empty();
  }

  private static String recent(String selector) {
    return "last_over_time(" + selector + "[" + DurationText.format(WINDOW) + "])";
  }

  private boolean givesSameResult() throws IOException {
    Instant time = Collections.min(List.of(at, round.settled()));
    Map<Labels, Series> ours = byLabels(storage.query(rule.expression(), time));
    Map<Labels, Series> theirs = byLabels(server.storage().query(rule.expression(), time));
    return ours.keySet().equals(theirs.keySet())
        && ours.entrySet().stream()
            .allMatch(own ->
                SeriesComparison.isClose(
                    own.getValue().last(),
                    Objects.requireNonNull(theirs.get(own.getKey())).last()));
  }

  private Optional<Cause> compare(List<Matcher> matchers, Duration reach) throws IOException {
    String selector = selector(matchers);
    long count = Math.max(count(storage, selector), count(server.storage(), selector));
    if (count > MAX_SERIES) {
      throw new IOException("it has " + count + " series, and the limit is " + MAX_SERIES);
    }
    boolean small = count <= MAX_SAMPLED;
    sampled &= small;
    String range = small ? selector + "[" + DurationText.format(WINDOW) + "]" : selector;
    List<Series> own = withoutUnrelatedSenders(storage.query(range, at));
    Map<Labels, Series> ours = byLabels(own);
    Map<Labels, Series> theirs = byLabels(server.storage().query(range, at));
    Optional<Cause> cause =
        ours.keySet().equals(theirs.keySet())
            ? recordedTwice(own)
            : externalMatcher(matchers).or(() -> recordedTwice(own));
    if (cause.isPresent()) {
      return cause;
    }
    for (Map.Entry<Labels, Series> other : theirs.entrySet()) {
      if (!ours.containsKey(other.getKey())
          && (!small || other.getValue().points().firstKey() <= round.settled().toEpochMilli())) {
        return Optional.of(absent(other.getValue(), selector, own));
      }
    }
    for (Map.Entry<Labels, Series> series : ours.entrySet()) {
      Series other = theirs.get(series.getKey());
      if (other == null) {
        lastResort = lastResort.or(() -> Optional.of(surplus(series.getValue().labels())));
      } else if (small || isRecorded(other.labels())) {
        cause = samples(series.getValue(), other, reach);
        if (cause.isPresent()) {
          return cause;
        }
      }
    }
    return reach.compareTo(WINDOW) > 0 ? history(selector, reach) : Optional.empty();
  }

  private long count(Series.Source source, String selector) throws IOException {
    return source.query("count(" + selector + ")", at).stream()
        .mapToLong(series -> (long) series.last())
        .sum();
  }

  /// Series with other external labels matter only to an expression that aggregates those away.
  private List<Series> withoutUnrelatedSenders(List<Series> own) throws IOException {
    List<Series> related =
        own.stream().filter(series -> Round.mayComeFrom(server, series.labels())).toList();
    boolean keptApart =
        related.size() < own.size()
            && storage.query(rule.expression(), at).stream()
                .anyMatch(series -> !external.filter(series.labels()::has).isEmpty())
            && !related.isEmpty();
    return keptApart ? related : own;
  }

  /// Selects only the series that agree with the result on the labels that both have, unless the
  /// expression rewrites labels.
  private String selector(List<Matcher> matchers) {
    var all = new ArrayList<>(matchers);
    if (!rule.expression().matches("(?s).*\\b(label_replace|label_join|count_values)\\b.*")) {
      result.forEachLabel((name, value) -> all.add(LiveData.equalOrAbsent(name, value)));
    }
    return all.stream().map(Matcher::toString).collect(Collectors.joining(",", "{", "}"));
  }

  /// Indexes series by their labels, without those that remote write adds.
  private Map<Labels, Series> byLabels(List<Series> series) {
    var index = new TreeMap<Labels, Series>();
    series.forEach(each -> index.put(key(each.labels()), each));
    return index;
  }

  private Labels key(Labels labels) {
    return round.asInServer(server, labels);
  }

  private Optional<Cause> externalMatcher(List<Matcher> matchers) {
    return matchers.stream()
        .filter(matcher ->
            external.has(matcher.name())
                && matcher.matches("") != matcher.matches(external.get(matcher.name())))
        .findFirst()
        .map(matcher ->
            new Cause(
                Reason.EXTERNAL_LABEL,
                "The matcher %s tests an external label, which the server's series have only after remote write."
                        .formatted(matcher)
                    + round.perSourceAdvice(rule, matcher.name())));
  }

  private Optional<Cause> recordedTwice(List<Series> own) {
    var seen = new HashSet<Labels>();
    long recent =
        at.minus(rule.group().interval().multipliedBy(2))
            .minus(round.config().tolerance())
            .toEpochMilli();
    return own.stream()
        .filter(series -> isRecorded(series.labels()) && series.points().lastKey() >= recent)
        .filter(series -> !seen.add(key(series.labels())))
        .findFirst()
        .map(series ->
            new Cause(
                Reason.RECORDED_TWICE,
                "Tocsin has %s twice: it records it, and the server sends its own result with external labels. Drop that metric in the server's write_relabel_configs."
                    .formatted(name(series.labels()))));
  }

  /// Why Tocsin has no recent sample of a series.
  private Cause absent(Series series, String selector, List<Series> own) throws IOException {
    Labels labels = series.labels();
    if (isRecorded(labels)) {
      return inputRule(labels);
    }
    Labels source = rule.source();
    Labels other =
        labels.filter(name -> source.has(name) && !source.get(name).equals(labels.get(name)));
    if (!other.isEmpty()
        && !server.labelling().written(labels).contains(Optional.<Labels>empty())) {
      return new Cause(
          Reason.EXTERNAL_LABEL,
          "Remote write keeps the labels %s of %s, and its target does not show its source, so it counts as another source or as none. Rename them when scraping, or tell the sources apart by another label."
              .formatted(other, text(labels)));
    }
    List<Optional<Labels>> written = server.labelling().written(labels);
    var dropped =
        new Cause(
            Reason.DROPPED_BY_REMOTE_WRITE,
            "The server's write_relabel_configs drop " + text(labels) + ".");
    if (!written.isEmpty() && written.stream().allMatch(Optional::isEmpty)) {
      return dropped;
    }
    if (byLabels(storage.query("last_over_time(" + selector + "[" + SEARCH + "])", at))
        .containsKey(key(labels))) {
      return new Cause(
          Reason.LAG,
          "Tocsin has received no sample of %s for more than %s."
              .formatted(text(labels), Cause.text(WINDOW)));
    }
    List<Labels> changed =
        written.stream()
            .flatMap(Optional::stream)
            .filter(sent -> !key(sent).equals(key(labels)))
            .toList();
    for (Labels sent : changed) {
      if (changed.size() == written.size() || byLabels(own).containsKey(key(sent))) {
        return new Cause(
            Reason.RELABELED_BY_REMOTE_WRITE,
            "The server's write_relabel_configs turn %s into %s."
                .formatted(text(labels), text(sent)));
      }
    }
    return written.contains(Optional.<Labels>empty())
        ? dropped
        : new Cause(
            Reason.SERIES_NOT_RECEIVED,
            "Tocsin has no sample of %s. Check that remote write sends it, and that Tocsin does not reject it."
                .formatted(text(labels)));
  }

  private Cause surplus(Labels labels) {
    return isRecorded(labels)
        ? inputRule(labels)
        : new Cause(
            Reason.OTHER_SENDER,
            "Tocsin also reads %s, which the server does not have. It comes from another sender or from Tocsin's own metrics."
                    .formatted(text(labels))
                + apartBy(labels).map(name -> round.perSourceAdvice(rule, name)).orElse(""));
  }

  /// An external label that tells the server's series from one of another sender.
  private Optional<String> apartBy(Labels other) {
    return external
        .without(server.labelling().replicaLabels())
        .without(round.config().ignoredLabels())
        .filter(name -> !external.get(name).equals(other.get(name)))
        .toMap()
        .keySet()
        .stream()
        .sorted()
        .findFirst();
  }

  /// Compares the samples of a series that both sides have.
  private Optional<Cause> samples(Series ours, Series theirs, Duration reach) {
    if (isRecorded(theirs.labels())) {
      return round.isRecordedDifferently(name(theirs.labels()), rule)
          ? Optional.of(inputRule(theirs.labels()))
          : Optional.empty();
    }
    NavigableMap<Long, Double> due = theirs.points().headMap(round.settled().toEpochMilli(), true);
    long newest = ours.points().lastKey();
    if (!due.isEmpty() && due.lastKey() > newest && isBehind(newest, due)) {
      return Optional.of(
          new Cause(
              Reason.LAG,
              "Tocsin's newest sample of %s was %s behind the server's."
                  .formatted(
                      text(theirs.labels()),
                      Cause.text(Duration.ofMillis(theirs.points().lastKey() - newest)))));
    }
    NavigableMap<Long, Double> read =
        due.tailMap(Math.min(at.minus(reach).toEpochMilli(), round.settled().toEpochMilli()), true);
    if (Collections.disjoint(ours.points().keySet(), theirs.points().keySet())) {
      lastResort =
          lastResort.or(() ->
              Optional.of(
                  new Cause(
                      Reason.OTHER_REPLICA,
                      "Tocsin's samples of %s have other timestamps, so they come from another replica or scraper."
                          .formatted(text(theirs.labels())))));
      return Optional.empty();
    }
    if (read.isEmpty()) {
      return Optional.empty();
    }
    if (read.firstKey() < ours.points().firstKey()) {
      return Optional.of(shortHistory(theirs.labels(), reach));
    }
    long lost = read.keySet().stream().filter(time -> !ours.points().containsKey(time)).count();
    return lost == 0
        ? Optional.empty()
        : Optional.of(
            new Cause(
                Reason.SAMPLES_MISSING,
                "Tocsin lacks %d of the %d samples of %s that the rule reads."
                    .formatted(lost, read.size(), text(theirs.labels()))));
  }

  /// Another replica scrapes at other times, so one newer sample proves lag only if the timestamps
  /// are shared.
  private static boolean isBehind(long newest, NavigableMap<Long, Double> due) {
    return due.containsKey(newest) || due.tailMap(newest, false).size() > 1;
  }

  private Optional<Cause> history(String selector, Duration reach) throws IOException {
    Instant start = at.minus(reach);
    Set<Labels> ours = byLabels(storage.query(selector, start)).keySet();
    return server.storage().query(selector, start).stream()
        .filter(series -> !ours.contains(key(series.labels())))
        .findFirst()
        .map(series -> shortHistory(series.labels(), reach));
  }

  private static Cause shortHistory(Labels labels, Duration reach) {
    return new Cause(
        Reason.SHORT_HISTORY,
        "The rule reads the last %s, and Tocsin does not have %s that far back."
            .formatted(Cause.text(reach), text(labels)));
  }

  private static Cause inputRule(Labels labels) {
    return new Cause(
        Reason.INPUT_RULE,
        "Its input %s differs. See the rule that records it.".formatted(text(labels)));
  }

  private boolean isRecorded(Labels labels) {
    return round.isRecorded(name(labels));
  }

  private static String name(Labels labels) {
    return labels.get(Labels.METRIC_NAME);
  }

  private static String text(Labels labels) {
    Labels rest = labels.without(Set.of(Labels.METRIC_NAME));
    return name(labels) + (rest.isEmpty() ? "" : rest);
  }
}
