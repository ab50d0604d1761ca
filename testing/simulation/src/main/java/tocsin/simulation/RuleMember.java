package tocsin.simulation;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import tocsin.labels.Labels;
import tocsin.mesh.Links;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshTiming;
import tocsin.rules.AlertSink;
import tocsin.rules.Expressions;
import tocsin.rules.GroupOwnership;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleManager;
import tocsin.rules.RuleMetrics;
import tocsin.rules.RuleSettings;
import tocsin.rules.SampleSink;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SplittableRandom;

/// One process of a member that evaluates rules over the real mesh, from start to crash.
final class RuleMember {
    /// How long a starting member waits for its peers.
    private static final Duration SETTLING = Duration.ofSeconds(4);

    private final String name;
    private final Skewed loop;
    private final SimNetwork network;
    private final SimDisk disk;
    private final RuleManager rules;

    /// The storage and alert sink that all members share.
    ///
    /// @param slowdown multiplies the time that queries and writes take
    record Work(Expressions expressions, SampleSink samples, AlertSink alerts, int slowdown) {}

    /// A member's simulated environment.
    record Place(SimLoop time, SimNetwork network, SimDisk disk, SplittableRandom random) {}

    RuleMember(String name, Place place, Work work, List<RuleGroupSpec> groups) {
        this.name = name;
        this.network = place.network();
        this.disk = place.disk();
        SplittableRandom random = place.random();
        this.loop = new Skewed(place.time(), Duration.ofMillis(random.nextLong(-20, 20)));
        SimNetwork.Port links = network.plug(name, loop);
        var mesh = new Mesh(links, disk, MeshTiming.defaults(), new PrometheusRegistry());
        var opened =
                RuleManager.open(
                        new RuleManager.Surroundings(
                                loop,
                                task ->
                                        loop.after(
                                                Conditions.pace(random)
                                                        .multipliedBy(work.slowdown()),
                                                task),
                                mesh,
                                work.expressions(),
                                work.samples(),
                                work.alerts(),
                                (text, _) -> text,
                                new ByHash(links),
                                new RuleMetrics(new PrometheusRegistry())),
                        settings());
        place.time().settle();
        this.rules = opened.join();
        loop.after(SETTLING, () -> reload(groups));
    }

    static RuleSettings settings() {
        return new RuleSettings(
                Duration.ofSeconds(15),
                Duration.ZERO,
                Duration.ofMinutes(1),
                "http://tocsin",
                Labels.EMPTY,
                RuleSettings.Operation.DEFAULT);
    }

    /// Ranks members by a hash of member and group.
    private record ByHash(Links links) implements GroupOwnership {
        @Override
        public String self() {
            return links.self();
        }

        @Override
        public List<String> order(String group) {
            var members = new ArrayList<>(List.of(links.self()));
            links.peers().forEach(peer -> members.add(peer.name()));
            members.sort(Comparator.comparingInt(each -> (each + group).hashCode()));
            return members;
        }

        @Override
        public void watch(Runnable listener) {
            links.watch(listener);
        }
    }

    void reload(List<RuleGroupSpec> groups) {
        loop.execute(() -> {
            var _ = rules.update(groups);
        });
    }

    void pause(Duration span) {
        loop.pause(span);
    }

    void crash() {
        loop.die();
        disk.crash();
        network.unplug(name);
    }
}
