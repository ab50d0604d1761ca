package tocsin.server.teams;

import com.google.common.cache.CacheBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.settings.Scopes;
import tocsin.labels.Labels;
import tocsin.problem.LostAlerts;
import tocsin.quota.Limit;
import tocsin.quota.Limits;
import tocsin.quota.Quotas;

/// The limits in `tocsin.yml`, and how often this member has enforced each.
public final class TeamQuotas implements Quotas {
  private static final Logger LOG = LoggerFactory.getLogger(TeamQuotas.class);

  /// Any label value is a team, so their number has no other bound.
  private static final int MAX_RECORDS = 10_000;

  private static final int MAX_LOSING_TEAMS = 1_000;

  /// A limit counts as reached for this long, and is not logged again meanwhile.
  private static final Duration QUIET = Duration.ofMinutes(10);

  private final Supplier<Scopes> scopes;
  private final InstantSource clock;
  private final Map<Key, Reached> reached =
      CacheBuilder.newBuilder().maximumSize(MAX_RECORDS).<Key, Reached>build().asMap();
  private final Map<String, LostAlerts> lost =
      CacheBuilder.newBuilder().maximumSize(MAX_LOSING_TEAMS).<String, LostAlerts>build().asMap();

  /// One limit of one team.
  public record Key(String team, Limit limit) {}

  /// How often a limit has refused or delayed something, and when it last did.
  public record Reached(long times, Instant last) {}

  /// Follows the current settings.
  public TeamQuotas(Supplier<Scopes> scopes, InstantSource clock) {
    this.scopes = scopes;
    this.clock = clock;
  }

  @Override
  public String label() {
    Scopes current = scopes.get();
    return current.enabled() ? current.label() : "";
  }

  @Override
  public Limits limitsOf(String team) {
    return scopes.get().limitsOf(team);
  }

  @Override
  public void reached(String team, Limit limit) {
    if (!wasReached(team, limit, QUIET)) {
      LOG.atWarn()
          .addKeyValue("team", team)
          .addKeyValue("limit", limit.key())
          .log("A team has reached a limit");
    }
    reached.merge(
        new Key(team, limit),
        new Reached(1, clock.instant()),
        (before, now) -> new Reached(before.times() + 1, now.last()));
  }

  @Override
  public void lost(String team, Labels alert) {
    lost.computeIfAbsent(team, _ -> new LostAlerts())
        .add(alert, Limit.ALERTS.key(), clock.instant());
  }

  private boolean isRecent(Instant at) {
    return at.plus(QUIET).isAfter(clock.instant());
  }

  /// The limits that were reached in the last ten minutes.
  public List<Key> recentlyReached() {
    return reached.entrySet().stream()
        .filter(each -> isRecent(each.getValue().last()))
        .map(Map.Entry::getKey)
        .toList();
  }

  /// The most urgent alerts of a team that were refused in the last ten minutes.
  public Stream<Labels> recentlyLost(String team) {
    return lost.getOrDefault(team, new LostAlerts())
        .recent(clock.instant())
        .map(LostAlerts.Lost::alert);
  }

  /// The record of a limit; empty if it was never reached.
  public Optional<Reached> record(String team, Limit limit) {
    return Optional.ofNullable(reached.get(new Key(team, limit)));
  }

  /// Whether a limit was reached within the last `period`.
  public boolean wasReached(String team, Limit limit, Duration period) {
    return record(team, limit)
        .filter(found -> found.last().plus(period).isAfter(clock.instant()))
        .isPresent();
  }
}
