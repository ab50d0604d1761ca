package tocsin.server.adapters;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Scope;
import tocsin.metering.RequestMemory;
import tocsin.pipeline.PipelineConfig;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.api.tocsin.ReplayResource.ReplayRange;
import tocsin.server.explain.RuleSource;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.replay.Baseline;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.Replays.ReplayRequest;
import tocsin.server.rulecheck.AlertRouting;
import tocsin.server.rulecheck.CheckTarget;
import tocsin.server.rulecheck.RuleChecker;
import tocsin.server.ui.editor.Trials;
import tocsin.storage.ingest.Metadata;

/// Checks and replays the editor's drafts, with this member's storages and routing.
public record MemberTrials(
    ActiveConfiguration config,
    Function<Optional<Scope>, RuleSource> sources,
    Metadata metadata,
    MemberReplayFactory replays)
    implements Trials {
  @Override
  public RuleChecker checker(Optional<Scope> scope, RuleGroupSpec group) {
    Instant now = Instant.now();
    RuleSource data = sources.apply(scope);
    Map<String, List<Metadata.Description>> described =
        scope.map(metadata::all).orElseGet(metadata::all);
    var target =
        new CheckTarget() {
          @Override
          public List<RuleSource.Value> query(String expression) {
            return data.query(group, expression, now);
          }

          @Override
          public Set<String> types(String metric) {
            return described.getOrDefault(metric, List.of()).stream()
                .map(Metadata.Description::type)
                .collect(Collectors.toSet());
          }
        };
    RuleGroupSpec complete = replays.withDefaults(List.of(group)).getFirst();
    return new RuleChecker(
        replays
            .storages()
            .get()
            .opaqueTarget(complete, now.minus(data.offset(complete)))
            .orElse(target),
        data.routesAlerts() ? Optional.of(routing(config.current())) : Optional.empty(),
        group.rules());
  }

  private static AlertRouting routing(Configuration loaded) {
    PipelineConfig pipeline = loaded.routing().pipeline();
    return new AlertRouting(
        pipeline.route(),
        loaded.reach().discarding(),
        loaded.settings().externalLabels(),
        loaded.settings().outgoing().alerting().relabel());
  }

  @Override
  public ReplayRequest replay(
      Optional<Scope> scope, ReplayRange range, List<RuleGroupSpec> stored, RuleGroupSpec draft)
      throws InterruptedException {
    Set<String> edited =
        Stream.concat(stored.stream(), Stream.of(draft))
            .map(RuleGroupSpec::key)
            .collect(Collectors.toSet());
    List<RuleGroupSpec> others =
        replays.running(scope).stream().filter(group -> !edited.contains(group.key())).toList();
    MemberReplayFactory.Replayed rules =
        replays.replayed(
            scope,
            range,
            Stream.concat(others.stream(), stored.stream()).toList(),
            Stream.concat(others.stream(), Stream.of(draft)).toList(),
            Optional.empty(),
            true);
    Change now = replays.loaded();
    return new ReplayRequest(
        rules.input(),
        now.with(rules.after()),
        Optional.of(new Baseline(now.with(rules.before()))),
        Optional.empty(),
        Optional.empty(),
        RequestMemory.charged(),
        scope,
        List.of("the group " + draft.name()),
        false);
  }
}
