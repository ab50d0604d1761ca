package tocsin.server.adapters;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.metering.RequestMemory;
import tocsin.pipeline.PipelineConfig;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.api.prometheus.MetadataSource;
import tocsin.server.api.tocsin.ReplayResource.ReplayRange;
import tocsin.server.explain.RuleSource;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.rules.RulesPart;
import tocsin.server.replay.AffectedGroups;
import tocsin.server.replay.Recording;
import tocsin.server.replay.ReplayRun.Change;
import tocsin.server.replay.ReplayRun.Input;
import tocsin.server.replay.Replays.ReplayRequest;
import tocsin.server.rulecheck.AlertRouting;
import tocsin.server.rulecheck.CheckTarget;
import tocsin.server.rulecheck.RuleChecker;
import tocsin.server.ui.editor.Trials;

/// Checks and replays the editor's drafts, with this member's storages and routing.
public record MemberTrials(
    ActiveConfiguration config,
    RuleSource data,
    MetadataSource metadata,
    MemberReplayFactory replays)
    implements Trials {
  @Override
  public RuleChecker checker(RuleGroupSpec group) {
    Instant now = Instant.now();
    Map<String, List<MetadataSource.Description>> described = metadata.all();
    var target =
        new CheckTarget() {
          @Override
          public List<RuleSource.Value> query(String expression) {
            return data.query(group, expression, now);
          }

          @Override
          public Set<String> types(String metric) {
            return described.getOrDefault(metric, List.of()).stream()
                .map(MetadataSource.Description::type)
                .collect(Collectors.toSet());
          }
        };
    RuleGroupSpec complete = withDefaults(List.of(group)).getFirst();
    return new RuleChecker(
        replays
            .storages()
            .get()
            .opaqueTarget(complete, now.minus(data.offset(complete)))
            .orElse(target),
        data.routesAlerts() ? Optional.of(routing(config.current())) : Optional.empty(),
        group.rules());
  }

  private List<RuleGroupSpec> withDefaults(List<RuleGroupSpec> groups) {
    return config
        .settings()
        .storages()
        .withDefaults(groups, RulesPart.settings(config.settings(), replays.externalUrl()));
  }

  private static AlertRouting routing(Configuration loaded) {
    PipelineConfig pipeline = loaded.routing().pipeline();
    return new AlertRouting(
        pipeline.route(),
        loaded.reach().discarding(),
        loaded.settings().externalLabels(),
        loaded.settings().outgoing().alerting().relabel());
  }

  /// Only this group and those that it affects are evaluated. The alerts of all others come from
  /// the history, which is much faster, and they still inhibit and share notifications.
  @Override
  public ReplayRequest replay(ReplayRange range, List<RuleGroupSpec> stored, RuleGroupSpec draft)
      throws InterruptedException {
    ReplayRequest running = replays.of(range, List.of(), Optional.empty(), Optional.empty());
    Input all = running.input();
    List<RuleGroupSpec> edited = Stream.concat(stored.stream(), Stream.of(draft)).toList();
    List<RuleGroupSpec> affected = AffectedGroups.of(edited, running.after().groups());
    List<RuleGroupSpec> before =
        Stream.concat(withDefaults(stored).stream(), affected.stream()).toList();
    List<RuleGroupSpec> after =
        Stream.concat(withDefaults(List.of(draft)).stream(), affected.stream()).toList();
    Recording recorded = all.recording();
    var input =
        new Input(
            replays.storages().get().open(Stream.concat(before.stream(), after.stream()).toList()),
            new Recording(
                recorded.history(),
                Recording.alertNames(before, after),
                recorded.stored(),
                recorded.relabel(),
                recorded.warnings()),
            all.from(),
            all.to(),
            all.night(),
            all.options(),
            all.limits(),
            all.nanos());
    Change now = running.after();
    return new ReplayRequest(
        input,
        now.with(after),
        Optional.of(now.with(before)),
        Optional.empty(),
        Optional.empty(),
        RequestMemory.charged(),
        running.scope(),
        List.of("the group " + draft.name()));
  }
}
