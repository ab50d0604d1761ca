package tocsin.server.member.services;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.config.RoutingFragment;
import tocsin.history.Event;
import tocsin.history.EventStore;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.memory.MemoryPool;
import tocsin.oncall.Heartbeats;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.Explanation;
import tocsin.routing.Route;
import tocsin.server.explain.ExplainSource;
import tocsin.server.explain.path.RunningConfig;
import tocsin.server.member.alerts.OnCallPart;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.configuration.ActiveConfiguration;
import tocsin.server.teams.TeamConfigs;

/// Reads the pipeline on its loop, and the history on the caller's thread.
public record PipelineExplainSource(
    PipelinePart part,
    OnCallPart onCall,
    ActiveConfiguration config,
    HistoryPart cluster,
    MemoryPool memory)
    implements ExplainSource {
  private <T> T ask(Function<AlertPipeline, T> question) {
    return part.loop().ask(() -> question.apply(part.pipeline())).join();
  }

  @Override
  public Instant now() {
    return part.loop().now();
  }

  @Override
  public EventStore history() {
    return cluster.store();
  }

  @Override
  public List<String> synchronize() throws InterruptedException {
    return cluster.synchronize();
  }

  @Override
  public Optional<Explanation> explain(
      Fingerprint alert, List<Event> events, Optional<Scope> scope) {
    return ask(pipeline -> pipeline.explain(alert, events, scope));
  }

  @Override
  public List<Alert> alerts() {
    return ask(pipeline -> pipeline.views().all());
  }

  @Override
  public List<Labels> labels(Set<Fingerprint> alerts) {
    return ask(pipeline ->
        alerts.stream()
            .flatMap(id -> pipeline.views().alert(id).stream())
            .map(view -> view.alert().labels())
            .toList());
  }

  @Override
  public List<Route> routes(Labels alert) {
    return part.config().pipeline().route().match(alert);
  }

  @Override
  public List<Heartbeats.Status> heartbeats() {
    return ask(_ -> onCall.heartbeats().list());
  }

  @Override
  public Map<String, String> peopleByReceiver() {
    return config.current().onCall().peopleByReceiver();
  }

  @Override
  public Optional<RunningConfig> running(Optional<Scope> scope) {
    TeamConfigs.InForce teams = config.teams().inForce();
    List<RoutingFragment> fragments = scope.map(teams::fragments).orElseGet(teams::fragments);
    return Optional.of(
        ask(pipeline ->
            new RunningConfig(
                pipeline.config(),
                part.reach(),
                part.onCallHost().rosters().all(),
                pipeline.silences().all(),
                fragments,
                scope)));
  }

  @Override
  public boolean limitsGroups() {
    return part.pipeline().groupLimit() > 0;
  }

  @Override
  public boolean isLive(String member) {
    MeshPart mesh = cluster.mesh();
    return member.equals(mesh.self())
        || mesh.peers().stream().anyMatch(peer -> peer.name().equals(member));
  }

  @Override
  public boolean discards(String receiver) {
    return part.reach().discards(receiver);
  }
}
