package tocsin.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.SampleSink.Sample;

/// Random rules and samples. Series come and go, with and without stale markers, have gaps, and are
/// pushed at regular or irregular times.
///
/// @param scrapes by sender, in time order
public record Workload(String rules, List<List<Scrape>> scrapes) {
  /// How long the senders run.
  public static final Duration LENGTH = Duration.ofMinutes(30);

  private static final long INTERVAL_MILLIS = 15_000;
  private static final Duration LOOKBACK = Duration.ofMinutes(5);

  /// Between the pushes of an irregular target.
  private static final Duration LONGEST_INTERVAL = Duration.ofSeconds(28);

  private static final String RECORDING =
      """
      groups:
      - name: rates
        interval: 15s
        rules:
        - {record: 'host:requests', expr: 'sum by (site, host) (rate(requests[1m]))'}
        - {record: 'site:requests', expr: 'sum by (site) (host:requests)'}
      - name: totals
        interval: 30s
        rules:
        - {record: 'all:requests', expr: 'sum(site:requests)'}
        - {record: 'all:peak', expr: 'max(load) > on () all:peak or max(all:peak) or vector(0)'}
      """;

  private static final List<String> CONDITIONS =
      List.of(
          "load > 1",
          "max(load) > 2",
          "max_over_time(load[1m]) > 2",
          "absent(load{host=\"h0\"})",
          "absent_over_time(load{site=\"s1\"}[1m])",
          "time() - timestamp(load) > 60",
          "rate(requests[1m]) > 1.4",
          "sum(rate(requests[1m])) > 7.3",
          "sum(rate(requests[2m])) < 5.3",
          "sum by (site) (rate(errors[1m])) / sum by (site) (rate(requests[1m])) > 0.21",
          "(load > 1) * on (host) group_left (team) info",
          "requests - finished != 0",
          "host:requests > 1.4",
          "all:requests > 7.3",
          "min_over_time(rate(requests[1m])[2m:30s]) > 0.7",
          "load > 2 or (load > 0 and on (host) ALERTS{alertname=\"SELF\"})");

  /// The samples of one target at one time.
  public record Scrape(Instant at, List<Sample> samples) {}

  public static Workload random(RandomGenerator random, Instant start) {
    var rules = new StringBuilder(RECORDING);
    for (int group = 0; group < 2; group++) {
      rules.append(
          "- name: alerts%d\n  interval: %ds\n  rules:\n"
              .formatted(group, 15 << random.nextInt(2)));
      for (int rule = 0; rule < 4; rule++) {
        String name = "A" + group + rule;
        rules.append(
            "  - {alert: %s, expr: '%s', for: %ds, keep_firing_for: %ds}\n"
                .formatted(
                    name,
                    CONDITIONS.get(random.nextInt(CONDITIONS.size())).replace("SELF", name),
                    random.nextInt(4) * 40,
                    random.nextInt(5) == 0 ? 50 : 0));
      }
    }
    var scrapes = new ArrayList<List<Scrape>>();
    for (int site = 0; site < 2; site++) {
      var ofSite = new ArrayList<Scrape>();
      for (int host = 3 * site; host < 3 * site + 3; host++) {
        ofSite.addAll(target(random, start, Labels.of("site", "s" + site, "host", "h" + host)));
      }
      ofSite.sort(Comparator.comparing(Scrape::at));
      scrapes.add(ofSite);
    }
    return new Workload(rules.toString(), scrapes);
  }

  private static List<Scrape> target(RandomGenerator random, Instant start, Labels target) {
    long length = LENGTH.toMillis();
    long first = random.nextLong(random.nextInt(3) == 0 ? length / 2 : 15_000);
    long last = random.nextInt(3) == 0 ? random.nextLong(first + 60_000, length) : length;
    boolean irregular = random.nextInt(6) == 0;
    var scrapes = new ArrayList<Scrape>();
    int load = 0;
    double requests = 0;
    double errors = 0;
    long at = first;
    while (at < last) {
      load = random.nextInt(8) == 0 ? random.nextInt(4) : load;
      requests += 10 + 8 * load;
      errors += load == 3 ? 15 : 1;
      scrapes.add(
          scrape(
              start.plusMillis(at),
              target,
              List.of((double) load, requests, errors, requests, 1.0)));
      at += irregular ? random.nextLong(2_000, LONGEST_INTERVAL.toMillis()) : INTERVAL_MILLIS;
      at += random.nextInt(100) == 0 ? 15_000L * random.nextInt(1, 30) : 0;
    }
    if (last < length && random.nextBoolean()) {
      scrapes.add(scrape(start.plusMillis(at), target, Collections.nCopies(5, StaleMarker.VALUE)));
    }
    return scrapes;
  }

  private static Scrape scrape(Instant at, Labels target, List<Double> values) {
    var samples = new ArrayList<Sample>();
    for (String name : List.of("load", "requests", "errors", "finished", "info")) {
      LabelsBuilder labels = target.toBuilder().set(Labels.METRIC_NAME, name);
      labels.set("team", name.equals("info") ? "blue" : "");
      samples.add(new Sample(labels.build(), at.toEpochMilli(), values.get(samples.size())));
    }
    return new Scrape(at, samples);
  }

  public List<Sample> samples() {
    return scrapes.stream()
        .flatMap(List::stream)
        .flatMap(scrape -> scrape.samples().stream())
        .toList();
  }

  /// A hold needs evidence. There is none if an alert only lacks samples of series whose interval
  /// is unknown, or irregular and not yet over.
  ///
  /// @param withheld the samples that had not arrived when the evaluation for `at` ran
  public boolean lacksWithoutEvidence(Labels alert, Instant at, Stream<Sample> withheld) {
    Map<Labels, Set<Long>> lacking =
        withheld
            .filter(sample -> sample.timestampMillis() <= at.toEpochMilli())
            .filter(sample -> reads(alert, sample.labels()))
            .collect(
                Collectors.groupingBy(
                    Sample::labels,
                    Collectors.mapping(Sample::timestampMillis, Collectors.toSet())));
    long windowStart = at.minus(shortestWindow(alert)).toEpochMilli();
    boolean lacks = false;
    for (Map.Entry<Labels, Set<Long>> series : lacking.entrySet()) {
      Set<Long> times = series.getValue();
      List<Long> known = knownTimes(series.getKey(), times, at);
      long readFrom = known.isEmpty() ? 0 : Math.min(windowStart, known.getLast());
      if (Collections.max(times) > readFrom) {
        if (isMissed(known, times, at)) {
          return false;
        }
        lacks = true;
      }
    }
    return lacks;
  }

  private String ruleOf(Labels alert) {
    String name = "alert: " + alert.get(Labels.ALERT_NAME);
    return rules.lines().filter(rule -> rule.contains(name)).findAny().orElse("");
  }

  /// Recorded series have a window too. The first step of the subquery is at least 90 s old.
  private Duration shortestWindow(Labels alert) {
    String rule = ruleOf(alert);
    return rule.contains("[1m])[2m:30s]")
        ? Duration.ofSeconds(150)
        : Duration.ofMinutes(rule.matches(".*(\\[|:requests).*") ? 1 : 0);
  }

  /// Whether an alert's rule reads a series of its own site and host, if it has any.
  private boolean reads(Labels alert, Labels series) {
    return ruleOf(alert).contains(series.get(Labels.METRIC_NAME))
        && Stream.of("site", "host")
            .filter(alert::has)
            .allMatch(label -> alert.get(label).equals(series.get(label)));
  }

  private List<Long> knownTimes(Labels series, Set<Long> lacking, Instant at) {
    return samples().stream()
        .filter(sample -> sample.labels().equals(series))
        .map(Sample::timestampMillis)
        .filter(time -> time <= at.toEpochMilli() && !lacking.contains(time))
        .toList();
  }

  /// Whether the known samples of a series show at `at` that others are missing.
  private static boolean isMissed(List<Long> known, Set<Long> lacking, Instant at) {
    long overdue = at.minus(LONGEST_INTERVAL).toEpochMilli();
    return known.size() > 1
        && known.getLast() > at.minus(LOOKBACK).toEpochMilli()
        && (known.stream().anyMatch(time -> known.contains(time + INTERVAL_MILLIS))
            || (at.toEpochMilli() - known.getLast() > shortestGap(known)
                && lacking.stream().anyMatch(time -> time > known.getLast() && time < overdue)));
  }

  private static long shortestGap(List<Long> times) {
    return IntStream.range(1, times.size())
        .mapToLong(i -> times.get(i) - times.get(i - 1))
        .min()
        .orElseThrow();
  }

  @Override
  public String toString() {
    return rules;
  }
}
