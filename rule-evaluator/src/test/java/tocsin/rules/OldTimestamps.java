package tocsin.rules;

import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Sample;
import tocsin.yaml.Problems;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// Delivers the samples of a [Workload] with one punctual site, and one whose timestamps are always
/// 3 to 10 minutes old, one or five at a time. Nothing fails.
public final class OldTimestamps {
    /// Evaluations start 5.25 s after their time. No old sample arrives between these times after
    /// one, so it is certain which of them see it.
    private static final Duration BEFORE = Duration.ofSeconds(4);

    private static final Duration AFTER = Duration.ofSeconds(7);

    /// The requests of both senders, by their time.
    public final NavigableMap<Instant, List<Sample>> requests = new TreeMap<>();

    /// The samples, by the earliest evaluation time that sees them.
    public final NavigableMap<Instant, List<Sample>> visible = new TreeMap<>();

    public OldTimestamps(Workload workload, RandomGenerator random, Instant start) {
        for (Workload.Scrape scrape : workload.scrapes().getFirst()) {
            add(scrape.at().plusSeconds(5), Instant.MIN, scrape.samples());
        }
        // This keeps the settle time constant while the punctual site has no target.
        for (int second = 0; second < Workload.LENGTH.toSeconds(); second += 15) {
            Instant at = start.plusSeconds(second);
            add(
                    at.plusSeconds(5),
                    Instant.MIN,
                    List.of(new Sample(Labels.of(Labels.METRIC_NAME, "up"), at.toEpochMilli(), 1)));
        }
        List<RuleGroupSpec> groups =
                RuleFile.read("rules.yml", workload.rules(), _ -> {}, new Problems());
        long age = random.nextLong(180_000, 600_000);
        long period = random.nextBoolean() ? 1 : 75_000;
        for (Workload.Scrape scrape : workload.scrapes().getLast()) {
            Instant at =
                    Instant.ofEpochMilli(
                            Math.ceilDiv(scrape.at().toEpochMilli() + age, period) * period);
            while (meetsAnEvaluation(at, groups)) {
                at = at.plusMillis(250);
            }
            add(at, at.minusSeconds(5), scrape.samples());
        }
    }

    private static boolean meetsAnEvaluation(Instant at, List<RuleGroupSpec> groups) {
        return groups.stream()
                .anyMatch(group ->
                        group.slotAtOrAfter(at.minus(AFTER), group.interval().orElseThrow())
                                .isBefore(at.minus(BEFORE)));
    }

    private void add(Instant at, Instant seenFrom, List<Sample> samples) {
        requests.computeIfAbsent(at, _ -> new ArrayList<>()).addAll(samples);
        visible.computeIfAbsent(seenFrom, _ -> new ArrayList<>()).addAll(samples);
    }
}
