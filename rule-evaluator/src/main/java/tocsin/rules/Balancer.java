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

/// Moves groups from the busiest member to others, once in a while, by what their evaluations were
/// measured to cost. Only groups whose results all members see are moved: what is kept locally is
/// recorded by every member for itself, and its alerts by its owner. Groups that their owner does
/// not evaluate are taken over, whatever their results go to. Confined to the rules loop.
final class Balancer {
    /// How often it is looked at.
    static final Duration PERIOD = Duration.ofSeconds(30);

    /// How many groups are moved at a time.
    static final int MOST = 16;

    /// How long, and for how many slots, an owner may leave a group unevaluated: one that has not
    /// evaluated it since it is here may never do, for it may not have its rules.
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private static final int MISSED = 5;
    private static final int MISSED_AT_FIRST = 1;

    private static final Logger LOG = LoggerFactory.getLogger(Balancer.class);

    private final RuleContext context;
    private final Gauge load;
    private final Counter moved;
    private final Counter taken;

    private final Map<String, Seen> seen = new HashMap<>();

    /// What was seen of a group.
    ///
    /// @param first when it was here first
    /// @param slot the last that was evaluated, by whomever
    /// @param changed when that was another one
    private record Seen(Instant first, Instant slot, Instant changed) {}

    Balancer(RuleContext context) {
        this.context = context;
        PrometheusRegistry registry = context.metrics().registry();
        load =
                Gauge.builder()
                        .name("tocsin_rule_groups_load")
                        .help("Seconds of evaluation a second, of the shared groups owned here.")
                        .register(registry);
        moved =
                Counter.builder()
                        .name("tocsin_rule_groups_moved_total")
                        .help("Groups of rules given to a member with less to do.")
                        .register(registry);
        taken =
                Counter.builder()
                        .name("tocsin_rule_groups_taken_over_total")
                        .help("Groups of rules taken over that their owner did not evaluate.")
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
        for (Balance.Move move : Balance.moves(members, placed, MOST)) {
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
                        .minus(PATIENCE.multipliedBy(1L + rank));
        return progress.changed().isBefore(limit) && progress.slot().isBefore(limit);
    }

    /// As its owner measured it last.
    private double cost(GroupScheduler scheduler) {
        RuleGroup group = scheduler.group();
        return context.progress()
                .of(scheduler.recovery().stateKey())
                .map(mark -> (double) mark.took().toNanos() / group.interval().toNanos())
                .orElse(0.0);
    }
}
