package tocsin.rules;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Periodically moves shared groups off the busiest member, by measured evaluation time, and takes
/// over any group whose owner has stalled. Confined to the rules loop.
final class Balancer {
    static final Duration PERIOD = Duration.ofSeconds(30);

    static final int MAX_MOVES = 16;

    /// An owner has stalled after this long plus a number of missed evaluations. The number is
    /// lower for a group that has not run since it was loaded, because an owner on release 0.1.0
    /// may lack it.
    private static final Duration STALL_TIMEOUT = Duration.ofMinutes(1);

    private static final int MISSED = 5;
    private static final int MISSED_AT_FIRST = 1;

    private static final Logger LOG = LoggerFactory.getLogger(Balancer.class);

    private final RuleContext context;
    private final Gauge load;
    private final Counter moved;
    private final Counter taken;

    private final Map<String, Seen> seen = new HashMap<>();

    /// A group's observed progress.
    ///
    /// @param first when it was first observed
    /// @param slot its last evaluation on any member
    /// @param changed when `slot` last changed
    private record Seen(Instant first, Instant slot, Instant changed) {}

    Balancer(RuleContext context) {
        this.context = context;
        PrometheusRegistry registry = context.metrics().registry();
        load =
                Gauge.builder()
                        .name("tocsin_rule_groups_load")
                        .help(
                                "Evaluation seconds per second of the remote-write groups that this"
                                        + " member owns.")
                        .register(registry);
        moved =
                Counter.builder()
                        .name("tocsin_rule_groups_moved_total")
                        .help("Rule groups moved to a less loaded member.")
                        .register(registry);
        taken =
                Counter.builder()
                        .name("tocsin_rule_groups_taken_over_total")
                        .help("Rule groups taken over from a stalled owner.")
                        .register(registry);
    }

    void balance(Map<String, GroupScheduler> groups) {
        seen.keySet().retainAll(groups.keySet());
        groups.values().forEach(this::takeOverIfStalled);
        List<String> members = context.members().ready();
        List<Balance.Placed> placed =
                groups.values().stream()
                        .filter(scheduler -> scheduler.group().isShared())
                        .flatMap(scheduler -> placement(scheduler, members).stream())
                        .toList();
        load.set(Balance.loads(members, placed).getOrDefault(context.self(), 0.0));
        for (Balance.Move move : Balance.moves(members, placed, MAX_MOVES)) {
            GroupScheduler scheduler = groups.get(move.group());
            if (move.from().equals(context.self()) && scheduler != null) {
                scheduler.ownership().handOver(move.to(), true);
                moved.inc();
                LOG.atInfo()
                        .addKeyValue("group", move.group())
                        .addKeyValue("to", move.to())
                        .log("Moving rule group to a less loaded member");
            }
        }
    }

    private Optional<Balance.Placed> placement(GroupScheduler scheduler, List<String> members) {
        OwnershipStateMachine ownership = scheduler.ownership();
        boolean movable =
                scheduler.isIdle()
                        && ownership.isMovable()
                        && ownership.candidates().containsAll(members);
        return ownership
                .owner()
                .filter(members::contains)
                .map(owner ->
                        new Balance.Placed(
                                scheduler.group().key(), owner, cost(scheduler), movable));
    }

    private void takeOverIfStalled(GroupScheduler scheduler) {
        OwnershipStateMachine ownership = scheduler.ownership();
        Seen progress = observe(scheduler);
        var successors = new ArrayList<>(ownership.candidates());
        ownership.owner().ifPresent(successors::remove);
        int rank = successors.indexOf(context.self());
        if (rank >= 0 && isStalled(progress, scheduler.group().interval(), rank)) {
            LOG.atWarn()
                    .addKeyValue("group", scheduler.group().key())
                    .addKeyValue("owner", ownership.owner().orElse(""))
                    .log("Taking over a rule group whose owner has stopped evaluating it");
            taken.inc();
            ownership.takeFromStalledOwner();
        }
    }

    private Seen observe(GroupScheduler scheduler) {
        Instant now = context.loop().now();
        Instant slot = scheduler.recovery().lastEvaluation();
        return seen.merge(
                scheduler.group().key(),
                new Seen(now, slot, now),
                (before, _) ->
                        before.slot().equals(slot) ? before : new Seen(before.first(), slot, now));
    }

    /// Each successor waits longer than the one before it, so that only one takes over.
    private boolean isStalled(Seen progress, Duration interval, int rank) {
        boolean isNew = !progress.slot().isAfter(progress.first());
        Instant limit =
                context.loop()
                        .now()
                        .minus(interval.multipliedBy(isNew ? MISSED_AT_FIRST : MISSED))
                        .minus(STALL_TIMEOUT.multipliedBy(1L + rank));
        return progress.changed().isBefore(limit) && progress.slot().isBefore(limit);
    }

    /// The duration of the last evaluation as a fraction of the interval.
    private double cost(GroupScheduler scheduler) {
        RuleGroup group = scheduler.group();
        return context.progress()
                .of(scheduler.recovery().stateKey())
                .map(mark -> (double) mark.took().toNanos() / group.interval().toNanos())
                .orElse(0.0);
    }
}
