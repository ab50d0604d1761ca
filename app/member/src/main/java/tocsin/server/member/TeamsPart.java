package tocsin.server.member;

import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import tocsin.config.settings.Scopes;
import tocsin.labels.Scope;
import tocsin.quota.Limit;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.rules.RulesPart;
import tocsin.server.teams.CompiledDocument;
import tocsin.server.teams.Rejection;
import tocsin.server.teams.TeamQuotas;
import tocsin.server.teams.TeamStatus;
import tocsin.server.teams.TeamUsage;
import tocsin.storage.local.LocalStore;

/// Gives the limits of teams to the store, the pipeline and the rules, and collects their usage.
public record TeamsPart(
    ActiveConfiguration config,
    LocalStore store,
    PipelinePart pipeline,
    RulesPart rules,
    TeamQuotas quotas)
    implements TeamStatus {
  /// Any label value is a team. Listed teams and those with configuration are always shown.
  private static final int MAX_SHOWN = 1_000;

  static TeamsPart open(
      ActiveConfiguration config,
      LocalStore store,
      PipelinePart pipeline,
      RulesPart rules,
      InstantSource clock) {
    var quotas = new TeamQuotas(config::scopes, clock);
    store.limit(quotas);
    pipeline.loop().executeUnbounded(() -> pipeline.pipeline().limit(quotas));
    rules.limit(quotas);
    return new TeamsPart(config, store, pipeline, rules, quotas);
  }

  @Override
  public List<TeamUsage> usage(Optional<Scope> scope) throws InterruptedException {
    Scopes scopes = config.scopes();
    if (!scopes.enabled() || scope.filter(own -> !own.label().equals(scopes.label())).isPresent()) {
      return List.of();
    }
    var used = new EnumMap<Limit, Map<String, Long>>(Limit.class);
    used.putAll(pipeline.usageByTeam());
    used.put(Limit.CONCURRENT_RULES, rules.runningByTeam());
    for (CompiledDocument each : config.teams().inForce().documents()) {
      each.document()
          .owner()
          .flatMap(owner -> owner.team(scopes.label()))
          .ifPresent(team -> {
            used.computeIfAbsent(Limit.RULES, _ -> new HashMap<>())
                .merge(team, each.rules(), Long::sum);
            used.computeIfAbsent(Limit.CONFIG_BYTES, _ -> new HashMap<>())
                .merge(team, each.bytes(), Long::sum);
          });
    }
    return scope.map(Scope::values).orElseGet(() -> known(scopes, used)).stream()
        .map(team -> usage(team, scopes, used))
        .toList();
  }

  private List<String> known(Scopes scopes, Map<Limit, Map<String, Long>> used) {
    var teams = new TreeSet<>(scopes.teams().keySet());
    teams.addAll(used.getOrDefault(Limit.RULES, Map.of()).keySet());
    Stream.concat(
            used.values().stream().flatMap(counts -> counts.keySet().stream()),
            store.headValues(scopes.label()).stream())
        .takeWhile(_ -> teams.size() < MAX_SHOWN)
        .forEach(teams::add);
    return List.copyOf(teams);
  }

  private TeamUsage usage(String team, Scopes scopes, Map<Limit, Map<String, Long>> used) {
    return new TeamUsage(
        scopes.of(team),
        Stream.of(Limit.values())
            .map(limit ->
                new TeamUsage.Amount(
                    limit,
                    limit == Limit.SERIES
                        ? store.headSeries(scopes.label(), team)
                        : used.getOrDefault(limit, Map.of()).getOrDefault(team, 0L),
                    scopes.limitsOf(team).of(limit),
                    quotas.record(team, limit)))
            .toList());
  }

  @Override
  public List<Rejection> rejections(Optional<Scope> scope) {
    return config.teams().inForce().rejections().stream()
        .filter(each -> scope.isEmpty() || each.owner().filter(scope.get()::includes).isPresent())
        .toList();
  }
}
