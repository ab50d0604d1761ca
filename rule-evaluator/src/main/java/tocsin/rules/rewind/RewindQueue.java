package tocsin.rules.rewind;

import static tocsin.duration.Instants.earlier;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.rules.backlog.Backlogs.Range;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.group.RuleIndex;
import tocsin.rules.group.SeriesName;
import tocsin.rules.time.RuleTiming;

/// The rules whose past evaluations are out of date, each with the first time that is. Marking a
/// rule also marks those that read its results. Each team has a lane of its own, which a mark does
/// not leave, so no team waits for another's rewind. Confined to the rules loop.
final class RewindQueue {
  private final Map<String, ? extends RewindableGroup> groups;
  private final EventLoop loop;
  private final Consumer<Optional<Scope>> onMarked;
  private final Map<Optional<Scope>, Marks> lanes = new LinkedHashMap<>();
  private RuleIndex index = new RuleIndex(List.of());
  private final Map<String, List<RuleIndex.Reader>> readersInOtherGroups = new HashMap<>();

  /// When a peer's late results of a rule last arrived. If its settle time is shorter, they include
  /// times that are still to be evaluated here, and would stand in for those results.
  private final Map<String, Instant> foreignThrough = new HashMap<>();

  /// Marks of alerting rules that another member owns, in case it fails before it has acted on the
  /// same samples.
  private final RecentMarks standby;

  /// Those for samples that an owner which hands a group over may have got too late.
  private final RecentMarks newStandby;

  /// The marks of one lane.
  private static final class Marks {
    private final Map<String, Instant> byRule = new LinkedHashMap<>();
    private OldestMarks oldest = OldestMarks.NONE;

    void add(Rule rule, Instant from) {
      byRule.put(rule.key(), from);
      oldest = oldest.with(OldestMarks.of(rule, from));
    }
  }

  /// @param groups a live view of the running groups
  RewindQueue(
      Map<String, ? extends RewindableGroup> groups,
      EventLoop loop,
      RuleTiming.Ownership timing,
      Consumer<Optional<Scope>> onMarked) {
    this.standby = new RecentMarks(loop, timing.balancePeriod());
    // What a member copies before it becomes a candidate must be forgotten by the hand-over.
    this.newStandby = new RecentMarks(loop, timing.handOverDelay().dividedBy(2));
    this.groups = groups;
    this.loop = loop;
    this.onMarked = onMarked;
  }

  RuleIndex index() {
    return index;
  }

  void rulesLoaded() {
    index = new RuleIndex(groups.values().stream().map(RewindableGroup::group).toList());
    readersInOtherGroups.clear();
    foreignThrough.keySet().removeIf(key -> index.get(key).isEmpty());
  }

  /// Marks the rules that have read, or written, the times of late samples.
  void late(SeriesName name, Map<Labels, Range> series) {
    // A member that stands by gets the owner's results after their time as a matter of course.
    Predicate<RuleIndex.Entry> matters =
        entry -> index.writers(name).isEmpty() || scheduler(entry).evaluates(entry.rule());
    for (RuleIndex.Reader reader : index.readers(name)) {
      if (matters.test(reader.entry())) {
        range(series, reader.entry().rule(), reader.read().matchers())
            .ifPresent(range -> markReader(reader, range));
      }
    }
    for (RuleIndex.Entry writer : index.writers(name)) {
      if (matters.test(writer)) {
        range(series, writer.rule(), List.of())
            .filter(range -> !wasHandedOver(writer, range))
            .ifPresent(range -> {
              mark(writer, range.oldest(), range.newest());
              foreignThrough.put(writer.rule().key(), loop.now());
            });
      }
    }
  }

  /// The results from which this member continues can arrive after the group itself.
  private static boolean wasHandedOver(RuleIndex.Entry writer, Range range) {
    return range.oldest() == range.newest()
        && Instant.ofEpochMilli(range.oldest())
            .plus(writer.group().queryOffset())
            .equals(writer.rule().state().storedThrough());
  }

  /// The times of the series that a selector of a rule matches. A bare name stands for all its
  /// series.
  private static Optional<Range> range(
      Map<Labels, Range> series, Rule rule, List<Matcher> selector) {
    Range all = null;
    for (Map.Entry<Labels, Range> each : series.entrySet()) {
      Labels labels = each.getKey();
      Range wider = all == null ? each.getValue() : all.with(each.getValue());
      if (!wider.equals(all)
          && (labels.size() == (labels.has(Labels.ALERT_NAME) ? 2 : 1)
              || rule.selects(selector, labels))) {
        all = wider;
      }
    }
    return Optional.ofNullable(all);
  }

  /// Marks the rules of other groups that ran before a group had written these results, and its own
  /// that a peer's results may have preceded.
  void recorded(RuleGroup group, Instant slot) {
    for (Rule rule : group.rules()) {
      if (!slot.isAfter(foreignThrough.getOrDefault(rule.key(), Instant.MIN))) {
        mark(rule.key(), slot);
      }
    }
    var range = new Range(group.sampleMillis(slot), group.sampleMillis(slot));
    readersInOtherGroups
        .computeIfAbsent(
            group.key(),
            _ ->
                group.rules().stream()
                    .flatMap(rule -> index.readers(rule).stream())
                    .filter(reader -> !reader.entry().group().key().equals(group.key()))
                    .distinct()
                    .toList())
        .forEach(reader -> markReader(reader, range));
  }

  private void markReader(RuleIndex.Reader reader, Range range) {
    mark(
        reader.entry(),
        range.oldest() + reader.read().offset(),
        range.newest() + reader.read().reach());
  }

  /// Marks a rule whose results between two sample times have changed.
  private void mark(RuleIndex.Entry entry, long fromMillis, long toMillis) {
    RewindableGroup scheduler = scheduler(entry);
    Duration offset = entry.group().queryOffset();
    Instant from = Instant.ofEpochMilli(fromMillis).plus(offset);
    if (!from.isAfter(scheduler.startedThrough())
        && !Instant.ofEpochMilli(toMillis).plus(offset).isBefore(scheduler.reach().horizon())) {
      mark(entry, from);
    }
  }

  void mark(String ruleKey, Instant from) {
    index.get(ruleKey).ifPresent(entry -> mark(entry, from));
  }

  /// Marks a rule again that was taken from a lane.
  void mark(Optional<Scope> lane, String ruleKey, Instant from) {
    index.get(ruleKey).ifPresent(entry -> mark(lane, entry, from));
  }

  /// Marks a rule if its evaluation at this time has started.
  void markIfStarted(Optional<Scope> lane, String ruleKey, Instant slot) {
    index
        .get(ruleKey)
        .filter(entry -> !slot.isAfter(scheduler(entry).startedThrough()))
        .ifPresent(entry -> mark(lane, entry, slot));
  }

  private void mark(RuleIndex.Entry start, Instant from) {
    mark(start.rule().scope(), start, from);
  }

  private void mark(Optional<Scope> lane, RuleIndex.Entry start, Instant from) {
    var open = new ArrayDeque<>(List.of(start));
    while (!open.isEmpty()) {
      RuleIndex.Entry entry = open.remove();
      String key = entry.rule().key();
      if (!scheduler(entry).evaluates(entry.rule())) {
        standby.add(key, from);
        newStandby.add(key, from);
      } else if (from.isBefore(waiting(lane).getOrDefault(key, Instant.MAX))) {
        lanes.computeIfAbsent(lane, _ -> new Marks()).add(entry.rule(), from);
        SeriesName output = entry.rule().output();
        index.readers(entry.rule()).forEach(reader -> open.add(reader.entry()));
        index.writers(output).stream()
            .filter(other -> other.group().equals(entry.group()))
            .forEach(open::add);
      }
    }
    if (waiting(lane).containsKey(start.rule().key())) {
      onMarked.accept(lane);
    }
  }

  private Map<String, Instant> waiting(Optional<Scope> lane) {
    Marks marks = lanes.get(lane);
    return marks == null ? Map.of() : marks.byRule;
  }

  /// Marks the alerting rules of a group that this member has taken over.
  ///
  /// @param unfinished from where other members were rewinding
  /// @param handedOver whether the previous owner has not failed
  void acquired(RuleGroup group, Instant unfinished, boolean handedOver) {
    for (Rule rule : group.alertingRules()) {
      Instant from = earlier(unfinished, (handedOver ? newStandby : standby).oldest(rule.key()));
      standby.forget(rule.key());
      if (from.isBefore(Instant.MAX)) {
        mark(rule.key(), from);
      }
    }
  }

  /// Whether this member runs a rule that can be rewound.
  boolean evaluates(String ruleKey) {
    return index.get(ruleKey).filter(entry -> scheduler(entry).evaluates(entry.rule())).isPresent();
  }

  /// The times from which a rule is marked, one for each lane that has it.
  Stream<Instant> marks(String ruleKey) {
    return lanes.values().stream().flatMap(marks -> Stream.ofNullable(marks.byRule.get(ruleKey)));
  }

  OldestMarks oldest() {
    return lanes.values().stream()
        .map(marks -> marks.oldest)
        .reduce(OldestMarks.NONE, OldestMarks::with);
  }

  /// The groups that have marked rules in a lane.
  Stream<RewindableGroup> groups(Optional<Scope> lane) {
    return waiting(lane).keySet().stream()
        .flatMap(key -> index.get(key).stream())
        .map(this::scheduler)
        .distinct();
  }

  /// Removes the marks of a lane, and returns them by rule key.
  Map<String, Instant> take(Optional<Scope> lane) {
    Map<String, Instant> taken = waiting(lane);
    lanes.remove(lane);
    return taken;
  }

  private RewindableGroup scheduler(RuleIndex.Entry entry) {
    return Objects.requireNonNull(groups.get(entry.group().key()));
  }
}
