package tocsin.simulation;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.jspecify.annotations.Nullable;

import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.replica.LoneReplication;
import tocsin.rules.GroupOwnership;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleManager;
import tocsin.rules.RuleMetrics;
import tocsin.testkit.SimLoop;
import tocsin.yaml.Problems;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Members evaluate rules over a shared storage under faults, beside an undisturbed engine. Both
/// must write the same samples: no missed evaluation, reset timer or conflicting result.
public final class RuleScenario {
    private static final int GROUPS = 8;
    private static final int ROUNDS = 60;
    private static final int SLOWDOWN = 5;
    private static final Duration AT_FIRST = Duration.ofMinutes(2);
    private static final Duration RELOAD_SPREAD = Duration.ofSeconds(3);
    private static final Duration AT_LAST = Duration.ofMinutes(4);

    private final SplittableRandom random;
    private final Trouble fault;
    private final SimLoop loop = new SimLoop();
    private final SimNetwork network;
    private final Map<String, SimDisk> disks = new HashMap<>();
    private final List<String> names;
    private final Map<String, RuleMember> live = new HashMap<>();
    private final Written written = new Written(loop);
    private final Written wanted = new Written(loop);
    private final Set<Episode> sentFirings = new HashSet<>();
    private final Set<Episode> expectedFirings = new HashSet<>();
    private final Conditions conditions;
    private final RuleManager undisturbed;
    private int edition;

    /// The faults to inject.
    public enum Trouble {
        /// Members join, groups move and rule files change.
        PLANNED,
        /// As above, but evaluations take seconds, and each change of the files is followed by
        /// another.
        SLOW,
        /// One member at a time crashes and restarts.
        CRASHES,
        /// All of the above, plus partitions, packet loss and process pauses.
        ANYTHING
    }

    /// The outcome of a run.
    ///
    /// @param latest the longest delay from an evaluation time to its written result
    /// @param problem the violation, or null
    public record Verdict(long seed, long samples, Duration latest, @Nullable String problem) {}

    /// One firing of an alert.
    private record Episode(Labels labels, Instant since) {}

    private RuleScenario(long seed, Trouble fault) {
        this.random = new SplittableRandom(seed);
        this.fault = fault;
        this.network = new SimNetwork(loop, random.split());
        this.conditions = new Conditions(seed, loop.now().plus(AT_FIRST));
        this.names = List.of("a", "b", "c", "d", "e").subList(0, 3 + random.nextInt(3));
        names.forEach(name -> disks.put(name, new SimDisk(loop, random.split())));
        this.undisturbed = undisturbed();
    }

    /// Runs 15 minutes of faults, heals them, and compares the results.
    public static Verdict run(long seed, Trouble fault) {
        return new RuleScenario(seed, fault).run(seed);
    }

    private Verdict run(long seed) {
        Instant begin = loop.now();
        names.subList(0, isPlanned() ? 1 : names.size()).forEach(this::start);
        var _ = undisturbed.update(groups());
        loop.advance(AT_FIRST);
        for (int round = 0; round < ROUNDS; round++) {
            disturb(round);
            loop.advance(Duration.ofMillis(random.nextLong(5_000, 25_000)));
        }
        network.loss(0);
        network.healAll();
        names.forEach(this::start);
        loop.advance(AT_LAST);
        Instant end = loop.now().minus(Duration.ofMinutes(1));
        return new Verdict(
                seed, written.size(), written.latest(), problem(begin.plus(AT_FIRST), end));
    }

    private RuleManager undisturbed() {
        var opened =
                RuleManager.open(
                        new RuleManager.Surroundings(
                                loop,
                                loop,
                                new LoneReplication(),
                                conditions,
                                wanted,
                                alerts -> note(alerts, expectedFirings),
                                (text, _) -> text,
                                GroupOwnership.ALL,
                                new RuleMetrics(new PrometheusRegistry())),
                        RuleMember.settings());
        loop.settle();
        return opened.join();
    }

    private void note(List<Alert> alerts, Set<Episode> into) {
        for (Alert alert : alerts) {
            into.add(new Episode(alert.labels(), alert.startsAt()));
        }
    }

    /// The current rule files. Each edition changes the last rule of half of the groups.
    private List<RuleGroupSpec> groups() {
        String yaml =
                IntStream.range(0, GROUPS)
                        .mapToObj(i ->
                                """
                                - name: g%d
                                  rules:
                                  - {record: r%d, expr: in%d}
                                  - {alert: A%d, expr: r%d, for: 45s}
                                  - {alert: B%d, expr: b%d, for: 30s, keep_firing_for: 1m}
                                  - {record: edited, expr: in%d, labels: {edition: "%d"}}
                                """
                                        .formatted(
                                                i,
                                                i,
                                                i,
                                                i,
                                                (i + 1) % GROUPS / 2 * 2,
                                                i,
                                                i,
                                                i,
                                                (edition + i % 2) / 2))
                        .collect(Collectors.joining("", "groups:\n", ""));
        var problems = new Problems();
        List<RuleGroupSpec> groups = RuleFile.read("rules.yml", yaml, _ -> {}, problems);
        if (!problems.isEmpty()) {
            throw new IllegalStateException(problems.report());
        }
        return groups;
    }

    private void start(String name) {
        SimDisk disk = disks.get(name);
        if (disk != null && !live.containsKey(name)) {
            var place = new RuleMember.Place(loop, network, disk, random.split());
            var work =
                    new RuleMember.Work(
                            conditions,
                            written,
                            alerts -> note(alerts, sentFirings),
                            fault == Trouble.SLOW ? SLOWDOWN : 1);
            live.put(name, new RuleMember(name, place, work, groups()));
        }
    }

    private void disturb(int round) {
        switch (fault) {
            case PLANNED, SLOW -> {
                if (round % 8 == 0) {
                    start(anyone());
                } else if (round % 8 == 4) {
                    reload();
                    if (fault == Trouble.SLOW) {
                        loop.advance(RELOAD_SPREAD);
                        reload();
                    }
                }
            }
            case CRASHES -> {
                if (live.size() == names.size()) {
                    crash(anyone());
                } else if (round % 3 == 0) {
                    names.forEach(this::start);
                }
            }
            case ANYTHING -> breakSomething();
        }
    }

    private void breakSomething() {
        switch (random.nextInt(12)) {
            case 0, 1 -> crash(anyone());
            case 2, 3, 4 -> names.forEach(this::start);
            case 5 -> network.loss(random.nextInt(3) * 0.1);
            case 6, 7 -> isolate(anyone());
            case 8, 9 -> network.healAll();
            case 10 -> reload();
            default -> pause(anyone());
        }
    }

    private boolean isPlanned() {
        return fault == Trouble.PLANNED || fault == Trouble.SLOW;
    }

    private String anyone() {
        return names.get(random.nextInt(names.size()));
    }

    private void crash(String name) {
        RuleMember member = live.remove(name);
        if (member != null) {
            member.crash();
        }
    }

    private void pause(String name) {
        RuleMember member = live.get(name);
        if (member != null) {
            member.pause(Duration.ofMillis(random.nextLong(100, 30_000)));
        }
    }

    private void isolate(String name) {
        for (String other : names) {
            if (!other.equals(name)) {
                network.cut(name, other);
                network.cut(other, name);
            }
        }
    }

    /// Each member reads the new files within some seconds.
    private void reload() {
        edition++;
        List<RuleGroupSpec> groups = groups();
        live.values()
                .forEach(member ->
                        loop.after(
                                Duration.ofMillis(random.nextLong(RELOAD_SPREAD.toMillis())),
                                () -> member.reload(groups)));
    }

    private @Nullable String problem(Instant from, Instant to) {
        if (written.conflict() != null) {
            return written.conflict();
        }
        @Nullable String difference = wanted.difference(written, from, to, !isPlanned());
        if (difference != null) {
            return difference;
        }
        return sentFirings.stream()
                .filter(each -> !expectedFirings.contains(each))
                .findFirst()
                .map(each -> each + " was sent with a wrong start time")
                .orElse(null);
    }
}
