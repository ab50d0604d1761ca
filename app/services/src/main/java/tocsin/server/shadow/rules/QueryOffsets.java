package tocsin.server.shadow.rules;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.StringJoiner;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.server.shadow.rules.Cause.Reason;
import tocsin.server.shadow.rules.ComparisonResult.Result;

/// Compares the effective `query_offset` of groups. One thread at a time.
///
/// Prometheus shows its default, but not the offset of a group. That is measured instead: what a
/// group writes is older than its evaluation by the offset. An evaluation that starts during a
/// measurement makes the offset look shorter, so the longer of the last two counts.
final class QueryOffsets {
  /// An evaluation starts a little after its time.
  private static final Duration PRECISION = Duration.ofSeconds(5);

  /// The groups that one round measures. They take turns.
  private static final int MAX_MEASURED = 20;

  /// The rules of a group whose series are tried.
  private static final int MAX_WITNESSES = 3;

  private static final int ROUNDS_BETWEEN = 4;

  private final Map<Group, Measured> groups = new HashMap<>();

  private record Group(String server, String file, String name) {
    static Group of(RulePair.Theirs theirs) {
      ComparisonEntry.Name name = theirs.rule().name();
      return new Group(theirs.server().name(), name.file(), name.group());
    }
  }

  /// @param previous what the measurement before `last` gave
  private record Measured(Optional<Duration> last, Optional<Duration> previous, Instant due) {
    Optional<Duration> offset() {
      return last.flatMap(one -> previous.map(other -> one.compareTo(other) > 0 ? one : other));
    }
  }

  /// Blocks while it queries the servers.
  void measure(List<RulePair> pairs, Round round) {
    var current = new LinkedHashMap<Group, RulePair.Theirs>();
    pairs.stream()
        .filter(RulePair::isComparable)
        .flatMap(pair -> pair.theirs().stream())
        .filter(theirs -> theirs.server().defaultOffset().isPresent())
        .forEach(theirs -> current.putIfAbsent(Group.of(theirs), theirs));
    groups.keySet().retainAll(current.keySet());
    current
        .keySet()
        .forEach(group ->
            groups.putIfAbsent(
                group, new Measured(Optional.empty(), Optional.empty(), round.now())));
    List<Map.Entry<Group, RulePair.Theirs>> due =
        current.entrySet().stream()
            .filter(each -> !measured(each.getKey()).due().isAfter(round.now()))
            .sorted(Comparator.comparing(each -> measured(each.getKey()).due()))
            .limit(MAX_MEASURED)
            .toList();
    for (Map.Entry<Group, RulePair.Theirs> group : due) {
      Optional<Duration> before = measured(group.getKey()).last();
      Instant next = round.now().plus(round.config().interval().multipliedBy(ROUNDS_BETWEEN));
      try {
        Optional<Duration> offset = offsetOf(group.getValue());
        boolean unconfirmed = offset.isPresent() && before.isEmpty();
        groups.put(group.getKey(), new Measured(offset, before, unconfirmed ? round.now() : next));
      } catch (IOException _) {
        // The comparisons of series report a server that does not answer queries.
        round.queryFailed();
        groups.put(group.getKey(), new Measured(Optional.empty(), Optional.empty(), next));
        return;
      }
    }
  }

  private Measured measured(Group group) {
    return Objects.requireNonNull(groups.get(group));
  }

  private static Optional<Duration> offsetOf(RulePair.Theirs member) throws IOException {
    ComparisonEntry.Name group = member.rule().name();
    List<Server.Rule> witnesses =
        member.server().rules().stream()
            .filter(rule ->
                rule.name().file().equals(group.file())
                    && rule.name().group().equals(group.group()))
            .filter(rule -> !rule.name().alerting() || !rule.alerts().isEmpty())
            .filter(rule -> rule.evaluated() && rule.error().isEmpty())
            .limit(MAX_WITNESSES)
            .toList();
    for (Server.Rule rule : witnesses) {
      Optional<Instant> written = lastWritten(member.server().storage(), rule);
      if (written.isPresent()) {
        return Optional.of(Duration.between(written.get(), rule.group().lastEvaluation()));
      }
    }
    return Optional.empty();
  }

  /// The time of what a rule wrote in its last evaluation; empty if it wrote nothing.
  private static Optional<Instant> lastWritten(Series.Source storage, Server.Rule rule)
      throws IOException {
    String newest = "max(timestamp(" + output(rule) + "))";
    Instant evaluated = rule.group().lastEvaluation().plusMillis(1);
    Optional<Instant> recent = time(storage, newest, evaluated);
    if (recent.isPresent()) {
      return recent;
    }
    Optional<Instant> older = time(storage, "max_over_time(" + newest + "[2h:4m])", evaluated);
    if (older.isEmpty()) {
      return older;
    }
    // A later evaluation without a result would have marked the series as stale.
    Instant afterNext = older.get().plus(rule.group().interval()).plusSeconds(1);
    return time(storage, newest, afterNext).filter(older.get()::equals);
  }

  private static Optional<Instant> time(Series.Source storage, String query, Instant at)
      throws IOException {
    return storage.query(query, at).stream()
        .findFirst()
        .map(series -> Instant.ofEpochMilli(Math.round(series.last() * 1e3)));
  }

  private static String output(Server.Rule rule) {
    Labels labels =
        rule.name().alerting()
            ? Labels.of(Labels.METRIC_NAME, "ALERTS", Labels.ALERT_NAME, rule.name().rule())
            : rule.labels().with(Labels.METRIC_NAME, rule.name().rule());
    var matchers = new StringJoiner(",", "{", "}");
    labels.forEachLabel((name, value) -> matchers.add(Matcher.equal(name, value).toString()));
    return matchers.toString();
  }

  /// Empty if the offsets agree, as far as the server shows.
  Optional<ComparisonResult> compare(RulePair.Ours ours, RulePair.Theirs theirs, Round round) {
    Duration own = round.local().queryOffset(ours.group().spec());
    Optional<Duration> shown = theirs.rule().group().offset();
    if (shown.isPresent()) {
      return own.equals(shown.get())
          ? Optional.empty()
          : differs(own, DurationText.format(shown.get()), round);
    }
    Optional<Duration> measured =
        Optional.ofNullable(groups.get(Group.of(theirs))).flatMap(Measured::offset);
    Optional<Duration> byDefault = theirs.server().defaultOffset();
    boolean hasOwn = ours.group().spec().queryOffset().isPresent();
    if (measured.isPresent()) {
      // A group that takes longer than its interval starts up to an interval late.
      boolean startsLate =
          byDefault.filter(own::equals).isPresent()
              && measured.get().compareTo(own) > 0
              && measured.get().minus(own).compareTo(theirs.rule().group().interval()) < 0;
      if (startsLate || isAbout(own, measured.get())) {
        return Optional.empty();
      }
      // The text must not change with each measurement, or it would be replicated again.
      long seconds = Math.max(0, measured.get().toSeconds());
      return differs(
          own,
          byDefault
              .filter(each -> isAbout(each, measured.get()))
              .map(DurationText::format)
              .orElse("about " + Cause.text(Duration.ofSeconds(seconds))),
          round);
    }
    if (byDefault.filter(own::equals).isPresent()) {
      return Optional.empty();
    }
    if (!hasOwn) {
      return byDefault.flatMap(other -> differs(own, DurationText.format(other), round));
    }
    return finding(
        Result.UNDECIDED,
        "The group's query_offset is %s in Tocsin, and the server does not show its own. %s"
            .formatted(
                DurationText.format(own),
                byDefault.isPresent()
                    ? "It will be measured once the group has an alert or"
                        + " records a series there."
                    : "In vmalert, set the group's eval_delay."),
        round);
  }

  private static boolean isAbout(Duration one, Duration other) {
    return one.minus(other).abs().compareTo(PRECISION) <= 0;
  }

  private static Optional<ComparisonResult> differs(Duration ours, String theirs, Round round) {
    return finding(
        Result.DIFFERENT,
        "The group's query_offset is %s in Tocsin, and %s in the server. A group without one takes evaluation.query_offset from tocsin.yml."
            .formatted(DurationText.format(ours), theirs),
        round);
  }

  private static Optional<ComparisonResult> finding(Result result, String text, Round round) {
    return Optional.of(
        ComparisonResult.open(
            ComparisonResult.Subject.RULE,
            Labels.EMPTY,
            result,
            new Cause(Reason.DIFFERENT_OFFSET, text),
            round.now()));
  }
}
