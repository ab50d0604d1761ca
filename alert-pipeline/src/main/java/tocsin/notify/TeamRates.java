package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.IntSupplier;
import tocsin.alert.Alert;
import tocsin.loop.EventLoop;
import tocsin.quota.Limit;
import tocsin.quota.Quotas;
import tocsin.quota.TokenBucket;

/// Limits how many notifications of each team enter the destinations' queues in a minute. The rest
/// wait here, where they delay no other team at a shared receiver. Confined to the pipeline's loop.
///
/// @param <V> a delivery
final class TeamRates<V> {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  private final EventLoop loop;
  private final IntSupplier members;
  private final Map<String, Team> teams = new HashMap<>();
  private final Map<V, Team> waiting = new HashMap<>();
  private Quotas quotas = Quotas.NONE;

  /// @param members the number of members that share a team's rate
  TeamRates(EventLoop loop, IntSupplier members) {
    this.loop = loop;
    this.members = members;
  }

  void limit(Quotas other) {
    quotas = other;
  }

  /// Runs `proceed` at once, or when the delivery's turn has come. A notification belongs to a team
  /// if all its alerts do.
  void admit(V delivery, List<Alert> alerts, Runnable proceed) {
    String label = quotas.label();
    String name = label.isEmpty() || alerts.isEmpty() ? "" : alerts.getFirst().labels().get(label);
    if (name.isEmpty()
        || !alerts.stream().allMatch(alert -> alert.labels().get(label).equals(name))) {
      proceed.run();
      return;
    }
    Team team = teams.computeIfAbsent(name, Team::new);
    boolean firing = alerts.stream().anyMatch(alert -> !alert.isResolved(loop.now()));
    (firing ? team.firing : team.resolved).put(delivery, proceed);
    waiting.put(delivery, team);
    team.serve();
    if (waiting.containsKey(delivery)) {
      quotas.reached(name, Limit.NOTIFICATIONS_PER_MINUTE);
    }
  }

  void remove(V delivery) {
    Team team = waiting.remove(delivery);
    if (team != null) {
      team.firing.remove(delivery);
      team.resolved.remove(delivery);
    }
  }

  /// The limit that a delivery waits for, as a message.
  Optional<String> waitsFor(V delivery) {
    return Optional.ofNullable(waiting.get(delivery)).map(team -> message(team.name));
  }

  /// The limit of an alert's team, if it has one.
  Optional<Long> limitOf(Alert alert) {
    return quotas
        .limitedTeam(alert.labels(), Limit.NOTIFICATIONS_PER_MINUTE)
        .map(team -> quotas.limitsOf(team).of(Limit.NOTIFICATIONS_PER_MINUTE));
  }

  private String message(String team) {
    return Limit.NOTIFICATIONS_PER_MINUTE.exceeded(
        team, quotas.limitsOf(team).of(Limit.NOTIFICATIONS_PER_MINUTE));
  }

  /// The notifications of each team that this member has admitted in the last minute.
  Map<String, Long> lastMinute() {
    var counts = new HashMap<String, Long>();
    teams.forEach((name, team) -> counts.put(name, team.lastMinute()));
    return counts;
  }

  /// It exists while it has waiting deliveries, or its bucket is not full.
  private final class Team {
    /// A raised limit takes effect this soon.
    private static final Duration RECHECK = Duration.ofSeconds(5);

    private final String name;
    private final SequencedMap<V, Runnable> firing = new LinkedHashMap<>();
    private final SequencedMap<V, Runnable> resolved = new LinkedHashMap<>();
    private final Deque<Instant> admitted = new ArrayDeque<>();
    private TokenBucket bucket = new TokenBucket(1);
    private long perMinute;
    private Instant fullAt = Instant.MIN;
    private Optional<EventLoop.Timer> timer = Optional.empty();

    Team(String name) {
      this.name = name;
    }

    long lastMinute() {
      Instant start = loop.now().minus(MINUTE);
      while (!admitted.isEmpty() && !admitted.getFirst().isAfter(start)) {
        admitted.removeFirst();
      }
      return admitted.size();
    }

    void serve() {
      long limit = quotas.limitsOf(name).of(Limit.NOTIFICATIONS_PER_MINUTE);
      if (limit != perMinute) {
        perMinute = limit;
        bucket = new TokenBucket(Math.clamp(limit, 1, Integer.MAX_VALUE));
      }
      // Groups are spread evenly, so each member gets an equal share of the rate.
      Duration refill = MINUTE.multipliedBy(Math.max(1, members.getAsInt()));
      Duration interval = limit == 0 ? Duration.ZERO : refill.dividedBy(limit);
      while (!isIdle() && !bucket.delay(loop.now(), interval).isPositive()) {
        bucket.take(loop.now(), interval);
        fullAt = loop.now().plus(refill);
        admitted.add(loop.now());
        Map.Entry<V, Runnable> next = (firing.isEmpty() ? resolved : firing).pollFirstEntry();
        waiting.remove(next.getKey());
        next.getValue().run();
      }
      timer.ifPresent(EventLoop.Timer::cancel);
      if (lastMinute() == 0 && isIdle() && !fullAt.isAfter(loop.now())) {
        teams.remove(name);
      } else {
        Duration delay =
            isIdle()
                ? MINUTE
                : Collections.min(List.of(RECHECK, bucket.delay(loop.now(), interval)));
        timer = Optional.of(loop.after(delay, this::serve));
      }
    }

    private boolean isIdle() {
      return firing.isEmpty() && resolved.isEmpty();
    }
  }
}
