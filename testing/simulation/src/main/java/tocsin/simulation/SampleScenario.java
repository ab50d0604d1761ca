package tocsin.simulation;

import tocsin.simulation.SampleMember.Point;
import tocsin.simulation.SampleMember.Result;
import tocsin.storage.block.BlockFolders;
import tocsin.testkit.SimLoop;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/// Three members replicate samples under seeded faults, in virtual time.
///
/// Each second, a client writes a current or a late sample to a random member. Series come and go.
/// Meanwhile messages are lost, links are cut, members crash or run out of memory, each member cuts
/// blocks at times of its own, and one disk is lost. Then the faults end, and the members get time
/// to copy what they lack.
///
/// ## Invariants
///
/// - When a write is acknowledged, a second member has it, or it is counted as unreplicated.
/// - In the end, every member has every acknowledged sample. The only exception is a sample that
///   was counted as unreplicated, and whose member then lost its disk.
/// - In the end, all members have the same samples, and report that they are complete.
final class SampleScenario {
    private static final List<String> NAMES = List.of("a", "b", "c");
    private static final int FAULTY_SECONDS = 420;

    /// Long enough for a lost request of a copy to time out.
    private static final Duration RECOVERY = Duration.ofSeconds(150);

    private final Path folder;
    private final RandomGenerator random;
    private final SimLoop loop = new SimLoop();
    private final SimChannels network;
    private final Map<String, SampleMember> members = new TreeMap<>();
    private final List<String> problems = new ArrayList<>();
    private final Set<Point> replicated = new HashSet<>();

    /// The acknowledged samples that may have one copy, and the member that has it.
    private final Map<Point, String> unreplicated = new HashMap<>();

    /// What members had when they crashed. Their acknowledgements may still be under way.
    private final Map<String, Set<Point>> atCrash = new HashMap<>();

    /// The outcome of a seed, with the numbers of acknowledged samples that had to survive.
    record Verdict(long seed, List<String> problems, int replicated, int unreplicated) {}

    private SampleScenario(long seed, Path folder) {
        this.folder = folder;
        random = new SplittableRandom(seed);
        network = new SimChannels(loop, random);
    }

    /// Runs a seed, with the members' data in `folder`.
    static Verdict run(long seed, Path folder) throws IOException {
        var scenario = new SampleScenario(seed, folder);
        try {
            scenario.runFaults();
            scenario.recover();
            scenario.checkContents();
        } finally {
            for (SampleMember member : scenario.members.values()) {
                member.stop();
            }
        }
        return new Verdict(
                seed, scenario.problems, scenario.replicated.size(), scenario.unreplicated.size());
    }

    private void runFaults() throws IOException {
        startAll();
        loop.advance(SimChannels.DETECTION.multipliedBy(2));
        int diskLoss = random.nextInt(FAULTY_SECONDS);
        for (int second = 0; second < FAULTY_SECONDS; second++) {
            write(second);
            loop.advance(Duration.ofMillis(1 + random.nextInt(100)));
            String name = NAMES.get(random.nextInt(NAMES.size()));
            if (second == diskLoss) {
                crash(name);
                BlockFolders.remove(folder.resolve(name));
                unreplicated.values().removeIf(name::equals);
            } else if (random.nextInt(8) == 0) {
                disturb(name);
            }
            loop.advance(Duration.ofMillis(950));
        }
    }

    private void disturb(String name) throws IOException {
        SampleMember member = members.get(name);
        List<String> others = NAMES.stream().filter(other -> !other.equals(name)).toList();
        switch (random.nextInt(14)) {
            case 0 -> network.loss(0.2);
            case 1 -> others.forEach(other -> network.cut(name, other));
            case 2 -> network.cut(name, others.getFirst());
            case 3 -> crash(name);
            case 4 -> {
                if (member != null) {
                    member.fillMemory(Duration.ofSeconds(5 + random.nextInt(30)));
                }
            }
            case 5, 6, 7 -> {
                if (member != null) {
                    member.cutBlocks();
                }
            }
            case 8, 9, 10 -> startAll();
            default -> heal();
        }
    }

    private void write(int second) {
        String name = NAMES.get(random.nextInt(NAMES.size()));
        SampleMember member = members.get(name);
        if (member == null) {
            return;
        }
        long now = loop.now().toEpochMilli();
        Point point =
                switch (random.nextInt(4)) {
                    case 0 -> new Point("late", now - 45_000);
                    case 1 -> new Point("short-lived-" + second / 15, now);
                    default -> new Point("steady-" + random.nextInt(3), now);
                };
        member.write(point, result -> acknowledged(name, point, result));
    }

    private void acknowledged(String name, Point point, Result result) {
        switch (result) {
            case FAILED -> {}
            case MAYBE_ONE_COPY -> unreplicated.put(point, name);
            case TWO_COPIES -> {
                replicated.add(point);
                if (NAMES.stream().noneMatch(other -> !other.equals(name) && has(other, point))) {
                    problems.add(
                            name
                                    + " acknowledged "
                                    + point
                                    + " with one copy, and did not count it");
                }
            }
        }
    }

    private boolean has(String name, Point point) {
        SampleMember member = members.get(name);
        return atCrash.getOrDefault(name, Set.of()).contains(point)
                || (member != null && member.points(point.timestamp()).contains(point));
    }

    private void startAll() throws IOException {
        for (String name : NAMES) {
            if (!members.containsKey(name)) {
                members.put(
                        name,
                        new SampleMember(
                                name, folder.resolve(name), loop, network.plug(name), random));
            }
        }
    }

    private void crash(String name) throws IOException {
        SampleMember member = members.remove(name);
        if (member != null) {
            network.unplug(name);
            atCrash.put(name, member.points(0));
            member.crash();
        }
    }

    private void heal() {
        network.loss(0);
        network.healAll();
    }

    private void recover() throws IOException {
        heal();
        startAll();
        loop.advance(RECOVERY);
    }

    private void checkContents() {
        var all = new HashSet<>(replicated);
        all.addAll(unreplicated.keySet());
        members.values().forEach(member -> all.addAll(member.points(0)));
        members.forEach((name, member) -> {
            var missing = new HashSet<>(all);
            missing.removeAll(member.points(0));
            if (!missing.isEmpty()) {
                problems.add(name + " lacks " + missing);
            }
            if (!member.isComplete()) {
                problems.add(name + " is still copying");
            }
        });
    }
}
