package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;

/// Alerts begin and end while members die, are cut off, stand still and lose what their disks had
/// not taken; then all is healed. Was every acknowledged alert told, does the last that was said of
/// each hold, and is everything that was told twice explained by what was broken?
///
/// Each seed breaks things of some kinds only: who breaks everything always sees little.
public final class PageScenario {
    private static final int ROUNDS = 50;
    private static final int GROUPS = 4;
    private static final Duration ROUND = Duration.ofSeconds(2);

    /// From the moment all is healed until everything must have been told.
    private static final Duration REST = Duration.ofMinutes(2);

    private final long seed;
    private final SplittableRandom chance;
    private final PipelineCluster cluster;
    private final boolean crashes;
    private final boolean cuts;
    private final boolean clocks;
    private final boolean receivers;
    private final List<Episode> open = new ArrayList<>();
    private final List<Episode> all = new ArrayList<>();
    private final List<Instant> broken = new ArrayList<>();

    private PageScenario(long seed) {
        this.seed = seed;
        this.chance = new SplittableRandom(seed);
        this.cluster = new PipelineCluster(chance.nextLong(), 1 + chance.nextInt(4));
        this.crashes = chance.nextBoolean();
        this.cuts = chance.nextBoolean();
        this.clocks = chance.nextBoolean();
        this.receivers = chance.nextBoolean();
    }

    /// What became of a run.
    ///
    /// @param pages that were told
    /// @param copies that said what another had said
    /// @param lost an alert that fires and of which nobody was told
    /// @param unfinished an end that was not told, or a copy without a cause
    public record Verdict(
            long seed, int pages, int copies, Optional<String> lost, Optional<String> unfinished) {}

    /// Runs the scenario of a seed.
    public static Verdict run(long seed) {
        var scenario = new PageScenario(seed);
        scenario.cluster.advance(Duration.ofSeconds(10));
        for (int round = 0; round < ROUNDS; round++) {
            scenario.breakSomething();
            scenario.live(round);
            scenario.cluster.advance(ROUND);
        }
        scenario.heal();
        var pages = new Pages(scenario.cluster.receiver.pages());
        return new Verdict(
                seed,
                pages.all().size(),
                pages.copies().size(),
                scenario.lost(pages).map(found -> scenario + ": " + found + pages),
                scenario.unfinished(pages).map(found -> scenario + ": " + found + pages));
    }

    private String anyone() {
        List<String> names = cluster.names();
        return names.get(chance.nextInt(names.size()));
    }

    private void breakSomething() {
        int what = chance.nextInt(12);
        if (what < 2 && crashes) {
            broken();
            cluster.crash(anyone());
        } else if (what == 2 && crashes) {
            broken();
            cluster.names().forEach(cluster::crash);
        } else if (what < 6) {
            cluster.names().forEach(cluster::start);
        } else if (what == 6 && cuts) {
            broken();
            cluster.isolate(anyone());
        } else if (what == 7 && cuts) {
            broken();
            cluster.network.loss(chance.nextInt(3) * 0.1);
        } else if (what == 8) {
            cluster.network.healAll();
            cluster.network.loss(0);
        } else if (what == 9 && clocks) {
            broken();
            pauseOrSkew();
        } else if (what == 10 && receivers) {
            cluster.receiver.away(Duration.ofMillis(chance.nextLong(100, 15_000)));
        }
    }

    private void broken() {
        broken.add(cluster.time.now());
    }

    /// Clocks are only ahead. By upstream's rule, an end that lies in the future of who hears of it
    /// gives way to a later one that was announced; senders say it again, and this one does not.
    private void pauseOrSkew() {
        PipelineMember member = cluster.live().get(anyone());
        if (member == null) {
            return;
        }
        if (chance.nextBoolean()) {
            member.loop().pause(Duration.ofMillis(chance.nextLong(100, 8_000)));
        } else {
            member.loop().skew(Duration.ofMillis(chance.nextLong(3_000)));
        }
    }

    private void live(int round) {
        if (chance.nextInt(4) == 0 && !open.isEmpty()) {
            cluster.end(open.remove(chance.nextInt(open.size())));
        }
        if (chance.nextInt(3) == 0) {
            Episode episode = cluster.begin("Group" + chance.nextInt(GROUPS), "i" + round);
            open.add(episode);
            all.add(episode);
        }
    }

    private void heal() {
        cluster.network.healAll();
        cluster.network.loss(0);
        cluster.names().forEach(cluster::start);
        cluster.live().values().forEach(member -> member.loop().skew(Duration.ZERO));
        if (clocks) {
            // By upstream's rule the later account of an alert stands, and by wrong clocks that may
            // be the first. Senders say ends again and again.
            all.stream().filter(each -> !open.contains(each)).forEach(cluster::say);
        }
        cluster.advance(REST);
    }

    /// What the members themselves say.
    private String why(Episode episode) {
        var lines = new StringBuilder();
        cluster.live().values().forEach(member -> lines.append(member.why(episode)));
        return lines.toString();
    }

    @Override
    public String toString() {
        return "seed %d, %d members, crashes %s, cuts %s, clocks %s, receiver away %s"
                .formatted(seed, cluster.names().size(), crashes, cuts, clocks, receivers);
    }

    /// Something that is wrong still, and of which nobody was told.
    private Optional<String> lost(Pages pages) {
        return all.stream()
                .filter(episode -> !episode.isHeard() || open.contains(episode))
                .filter(episode -> !pages.lastWord(episode).equals(Optional.of(episode.begins())))
                .findFirst()
                .map(episode -> episode + " goes on, and nobody was told" + why(episode));
    }

    /// Something that is over, and of which it was last said that it fires; or a page that came
    /// twice though nothing was broken that could explain it.
    private Optional<String> unfinished(Pages pages) {
        return all.stream()
                .filter(episode -> !open.contains(episode))
                .filter(episode -> pages.lastWord(episode).equals(Optional.of(episode.begins())))
                .findFirst()
                .map(episode -> episode + " is over, and its end was not told" + why(episode))
                .or(() ->
                        pages.copies().stream()
                                .filter(_ -> broken.isEmpty())
                                .findFirst()
                                .map(copy -> "nothing was broken, and yet told twice: " + copy));
    }
}
