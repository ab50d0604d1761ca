package tocsin.server.adapters;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventStore;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.memory.MemoryPool;
import tocsin.oncall.Heartbeats;
import tocsin.pipeline.Explanation;
import tocsin.routing.Route;
import tocsin.server.explain.ExplainSource;
import tocsin.server.explain.ScopedExplainSource;
import tocsin.server.explain.path.RunningConfig;
import tocsin.server.http.RequestScope;

/// Confines explanations, the history and the noise report to the scope of the current request.
public record RequestExplainSource(ExplainSource all) implements ExplainSource {
  @Override
  public ExplainSource forRequest() {
    return ScopedExplainSource.of(all, RequestScope.current());
  }

  @Override
  public Instant now() {
    return all.now();
  }

  @Override
  public EventStore history() {
    return forRequest().history();
  }

  @Override
  public List<String> synchronize() throws InterruptedException {
    return all.synchronize();
  }

  @Override
  public Optional<Explanation> explain(
      Fingerprint alert, List<Event> events, Optional<Scope> scope) {
    return forRequest().explain(alert, events, scope);
  }

  @Override
  public List<Alert> alerts() {
    return forRequest().alerts();
  }

  @Override
  public List<Labels> labels(Set<Fingerprint> alerts) {
    return forRequest().labels(alerts);
  }

  @Override
  public boolean discards(String receiver) {
    return all.discards(receiver);
  }

  @Override
  public List<Route> routes(Labels alert) {
    return forRequest().routes(alert);
  }

  @Override
  public List<Heartbeats.Status> heartbeats() {
    return forRequest().heartbeats();
  }

  @Override
  public Map<String, String> peopleByReceiver() {
    return all.peopleByReceiver();
  }

  @Override
  public Optional<RunningConfig> running(Optional<Scope> scope) {
    return forRequest().running(scope);
  }

  @Override
  public boolean limitsGroups() {
    return all.limitsGroups();
  }

  @Override
  public boolean isLive(String member) {
    return all.isLive(member);
  }

  @Override
  public MemoryPool memory() {
    return all.memory();
  }
}
