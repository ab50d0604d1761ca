package tocsin.rules.evaluation;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import tocsin.loop.EventLoop;
import tocsin.quota.Limit;
import tocsin.quota.Quotas;
import tocsin.rules.RuleGroupSpec;

/// Limits how many rules of a team query at once, so that one team's expensive rules leave CPU time
/// for the others. Further rules wait in order. A group has one evaluation at a time, which bounds
/// their number. Without a limit, the team's long queries share half of the cores instead. Confined
/// to the rules loop.
public final class TeamQueries {
  private final EventLoop loop;
  private final Duration reportedWait;
  private final Map<String, Team> teams = new HashMap<>();
  private Quotas quotas = Quotas.NONE;

  /// A rule's query, which may have to wait.
  @FunctionalInterface
  interface Query {
    /// Starts the query, which must run `finished` once, in a later task of the loop.
    ///
    /// @param share the team whose share of the cores it uses
    void start(Optional<String> share, Runnable finished);
  }

  private record Waiting(Query query, long sinceNanos) {}

  /// @param reportedWait a wait this long counts as reaching the limit
  TeamQueries(EventLoop loop, Duration reportedWait) {
    this.loop = loop;
    this.reportedWait = reportedWait;
  }

  /// Applies these limits from now on.
  public void limit(Quotas limits) {
    quotas = limits;
  }

  /// The number of running queries of each team that has any.
  public Map<String, Long> running() {
    var counts = new HashMap<String, Long>();
    teams.forEach((name, team) -> counts.put(name, team.running));
    return counts;
  }

  void submit(RuleGroupSpec group, Query query) {
    Optional<String> name = group.scope().flatMap(scope -> scope.team(quotas.label()));
    if (name.isEmpty()) {
      query.start(Optional.empty(), () -> {});
    } else {
      teams.computeIfAbsent(name.get(), Team::new).submit(query);
    }
  }

  private final class Team {
    private final String name;
    private final Queue<Waiting> waiting = new ArrayDeque<>();
    private long running;

    Team(String name) {
      this.name = name;
    }

    void submit(Query query) {
      if (waiting.isEmpty() && hasRoom()) {
        start(query);
      } else {
        waiting.add(new Waiting(query, loop.monotonicNanos()));
      }
    }

    private boolean hasRoom() {
      return quotas.limitsOf(name).allow(Limit.CONCURRENT_RULES, running + 1);
    }

    private void start(Query query) {
      running++;
      boolean unlimited = quotas.limitsOf(name).of(Limit.CONCURRENT_RULES) == 0;
      query.start(unlimited ? Optional.of(name) : Optional.empty(), this::finished);
    }

    private void finished() {
      running--;
      while (!waiting.isEmpty() && hasRoom()) {
        Waiting next = waiting.remove();
        if (loop.monotonicNanos() - next.sinceNanos() >= reportedWait.toNanos()) {
          quotas.reached(name, Limit.CONCURRENT_RULES);
        }
        start(next.query());
      }
      if (running == 0) {
        teams.remove(name);
      }
    }
  }
}
