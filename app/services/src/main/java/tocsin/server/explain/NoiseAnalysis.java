package tocsin.server.explain;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Range;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import tocsin.duration.DurationText;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.Occurrence;
import tocsin.history.Occurrences;
import tocsin.history.StoredEvent;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryLimitException;
import tocsin.server.explain.NoiseReport.Count;
import tocsin.server.explain.NoiseReport.Flapping;
import tocsin.server.explain.NoiseReport.Timing;
import tocsin.server.replay.Night;

/// Computes a [NoiseReport] from the history.
public final class NoiseAnalysis {
  private static final Duration DEFAULT_RANGE = Duration.ofDays(7);
  private static final Duration MAX_RANGE = Duration.ofDays(366);
  private static final Duration FLAP_WINDOW = Duration.ofHours(1);
  private static final int MIN_FLAPS = 2;
  private static final int MAX_FLAPPING = 100;
  private static final int ALERT_BYTES = 160;
  private static final int DURATION_BYTES = 40;
  private static final int RULE_BYTES = 1_000;
  private static final Comparator<Count> NOISIEST =
      Comparator.comparingInt(Count::notifications).reversed().thenComparing(Count::name);

  private static final class RuleTally {
    final Map<String, Count> receivers = new HashMap<>();
    final List<Duration> toAcknowledge = new ArrayList<>();
    final List<Duration> toResolve = new ArrayList<>();
    int fired;
    int flaps;
  }

  private record Seen(RuleTally rule, Instant lastEnd) {}

  private final ExplainSource source;
  private final Night night;
  private final MemoryLease memory;
  private final Map<String, RuleTally> rules = new HashMap<>();
  private final Map<Fingerprint, Seen> alerts = new HashMap<>();
  private final Map<Labels, Integer> flaps = new HashMap<>();
  private final Map<String, Count> receivers = new HashMap<>();
  private final Map<String, Count> days = new TreeMap<>();
  private final Map<String, Count> hours = new TreeMap<>();

  /// The periods in which alerts fired that somebody acknowledged.
  private final ListMultimap<Fingerprint, Range<Instant>> answered = ArrayListMultimap.create();

  private int unacknowledged;
  private final Set<String> warnings = new LinkedHashSet<>();

  private NoiseAnalysis(ExplainSource source, Night night, MemoryLease memory) {
    this.source = source;
    this.night = night;
    this.memory = memory;
  }

  /// Computes the report for `since`, `until`, `night` and `timeZone`.
  ///
  /// @throws IllegalArgumentException if a parameter is invalid, or the range needs too much memory
  public static NoiseReport report(ExplainSource source, Parameters parameters)
      throws InterruptedException {
    Instant until = parameters.time("until").orElse(parameters.now());
    Instant since = parameters.time("since").orElse(until.minus(DEFAULT_RANGE));
    if (!since.isBefore(until) || since.plus(MAX_RANGE).isBefore(until)) {
      throw new IllegalArgumentException("since: must be before until, by at most a year");
    }
    try (MemoryLease memory = source.memory().lease()) {
      return new NoiseAnalysis(source, parameters.night(), memory).run(since, until);
    } catch (MemoryLimitException e) {
      throw new IllegalArgumentException("since: choose a shorter range; " + e.getMessage(), e);
    }
  }

  private NoiseReport run(Instant since, Instant until) throws InterruptedException {
    EventStore history = source.history();
    warnings.addAll(source.synchronize());
    warnings.addAll(history.gaps(since));
    HistorySearch.startsAfter(history, since).ifPresent(warnings::add);

    EventQuery range = EventQuery.ALL.since(since).before(until);
    EventQuery firing =
        range.kinds(Event.Kind::isDelivery).where(event -> !event.firing().isEmpty());
    EventQuery deliveries = firing.where(event -> !Detail.Sent.isShadow(event.description()));
    countRecorded(firing.where(event -> Detail.Sent.isShadow(event.description())));
    Occurrences.read(history, range, source.memory(), this::countOccurrence);
    nameOlderAlerts(deliveries, since);
    day(since).datesUntil(day(until).plusDays(1)).forEach(day -> add(days, day.toString(), 0, 0));
    IntStream.range(0, 24).forEach(hour -> add(hours, LocalTime.of(hour, 0).toString(), 0, 0));
    history.oldest(deliveries).forEach(stored -> countNotification(stored.event()));

    return new NoiseReport(
        since,
        until,
        night,
        sum("total", receivers),
        unacknowledged,
        rules.entrySet().stream()
            .map(each -> summarize(each.getKey(), each.getValue(), since))
            .sorted(Comparator.comparing(NoiseReport.Rule::count, NOISIEST))
            .toList(),
        noisiest(receivers),
        people(),
        List.copyOf(days.values()),
        List.copyOf(hours.values()),
        flapping(),
        Timing.of(rules.values().stream().flatMap(rule -> rule.toAcknowledge.stream())),
        Timing.of(rules.values().stream().flatMap(rule -> rule.toResolve.stream())),
        List.copyOf(warnings));
  }

  /// Counts one integration of each receiver, because shadow mode adds a webhook to each.
  private void countRecorded(EventQuery recorded) {
    Map<String, String> counted = new HashMap<>();
    long count =
        source
            .history()
            .oldest(recorded)
            .map(StoredEvent::event)
            .filter(event ->
                counted
                    .computeIfAbsent(event.receiverName(), _ -> event.receiver())
                    .equals(event.receiver()))
            .count();
    if (count > 0) {
      warnings.add("Notifications that shadow mode only recorded are not counted: " + count);
    }
  }

  private void countOccurrence(Occurrence occurrence) {
    if (!occurrence.hasFired()) {
      return;
    }
    RuleTally rule = rule(occurrence.labels());
    Instant start = occurrence.receivedAt();
    Seen before =
        alerts.put(
            occurrence.labels().fingerprint(), new Seen(rule, occurrence.endedAt().orElse(start)));
    memory.grow(before == null ? ALERT_BYTES : DURATION_BYTES);
    rule.fired++;
    if (occurrence.acknowledgedAt().isPresent()) {
      memory.grow(ALERT_BYTES);
      answered.put(
          occurrence.labels().fingerprint(),
          Range.closed(start, occurrence.endedAt().orElse(Instant.MAX)));
    }
    occurrence
        .acknowledgedAt()
        .ifPresent(at -> rule.toAcknowledge.add(Duration.between(start, at)));
    occurrence.endedAt().ifPresent(at -> rule.toResolve.add(Duration.between(start, at)));
    if (before != null && before.lastEnd().plus(FLAP_WINDOW).isAfter(start)) {
      rule.flaps++;
      if (flaps.merge(occurrence.labels(), 1, Integer::sum) == 1) {
        memory.grow(occurrence.heapBytes());
      }
    }
  }

  /// Finds the names of alerts that notified in the range but started before it.
  private void nameOlderAlerts(EventQuery deliveries, Instant since) {
    Set<Fingerprint> unnamed = new HashSet<>();
    source
        .history()
        .oldest(deliveries)
        .flatMap(stored -> stored.event().firing().stream())
        .filter(alert -> !alerts.containsKey(alert) && unnamed.add(alert))
        .forEach(_ -> memory.grow(ALERT_BYTES));
    Consumer<Labels> name =
        labels -> alerts.put(labels.fingerprint(), new Seen(rule(labels), since));
    source.labels(unnamed).forEach(name);
    unnamed.removeIf(alerts::containsKey);
    source.history().labels(unnamed, Instant.MAX, name);
  }

  private void countNotification(Event event) {
    if (!(event.data() instanceof EventData.Sent)) {
      warnings.add(
          "Version 0.1.0 did not record which notifications only resolved alerts, so"
              + " those count too");
    }
    if (event.firing().stream()
        .flatMap(alert -> answered.get(alert).stream())
        .noneMatch(period -> period.contains(event.at()))) {
      unacknowledged++;
    }
    int atNight = night.has(event.at()) ? 1 : 0;
    add(receivers, event.receiverName(), 1, atNight);
    add(days, day(event.at()).toString(), 1, atNight);
    add(
        hours,
        LocalTime.ofInstant(event.at(), night.zone()).truncatedTo(ChronoUnit.HOURS).toString(),
        1,
        atNight);
    event.firing().stream()
        .map(this::ruleOf)
        .distinct()
        .forEach(rule -> add(rule.receivers, event.receiverName(), 1, atNight));
  }

  private RuleTally ruleOf(Fingerprint alert) {
    Seen seen = alerts.get(alert);
    return seen == null ? rule(Labels.EMPTY) : seen.rule();
  }

  private RuleTally rule(Labels alert) {
    return rules.computeIfAbsent(
        alert.find(Labels.ALERT_NAME).orElse("(no name)"),
        _ -> {
          memory.grow(RULE_BYTES);
          return new RuleTally();
        });
  }

  private NoiseReport.Rule summarize(String name, RuleTally rule, Instant since) {
    long minutes =
        Math.clamp(Duration.between(since, source.now()).toMinutes(), 1, MAX_RANGE.toMinutes());
    String replay =
        "rules/replay?rule=%s&last=%s&night=%s&zone=%s"
            .formatted(
                encode(name),
                DurationText.format(Duration.ofMinutes(minutes)),
                encode(night.hours()),
                encode(night.zoneName()));
    return new NoiseReport.Rule(
        sum(name, rule.receivers),
        noisiest(rule.receivers),
        rule.fired,
        rule.flaps,
        Timing.of(rule.toAcknowledge.stream()),
        Timing.of(rule.toResolve.stream()),
        replay);
  }

  private List<Count> people() {
    var people = new HashMap<String, Count>();
    source
        .peopleByReceiver()
        .forEach((receiver, person) -> {
          Count count = receivers.get(receiver);
          if (count != null) {
            add(people, person, count.notifications(), count.atNight());
          }
        });
    return noisiest(people);
  }

  private List<Flapping> flapping() {
    return flaps.entrySet().stream()
        .filter(each -> each.getValue() >= MIN_FLAPS)
        .map(each -> new Flapping(each.getKey(), each.getValue()))
        .sorted(Comparator.comparingInt(Flapping::flaps).reversed().thenComparing(Flapping::labels))
        .limit(MAX_FLAPPING)
        .toList();
  }

  private LocalDate day(Instant at) {
    return LocalDate.ofInstant(at, night.zone());
  }

  private static void add(Map<String, Count> counts, String name, int notifications, int atNight) {
    counts.merge(name, new Count(name, notifications, atNight), Count::plus);
  }

  private static Count sum(String name, Map<String, Count> counts) {
    return counts.values().stream().reduce(new Count(name, 0, 0), Count::plus);
  }

  private static List<Count> noisiest(Map<String, Count> counts) {
    return counts.values().stream().sorted(NOISIEST).toList();
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
