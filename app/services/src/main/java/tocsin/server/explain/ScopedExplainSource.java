package tocsin.server.explain;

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
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.Explanation;
import tocsin.routing.Route;
import tocsin.server.explain.path.RunningConfig;

/// The alerts and history of one scope, for one request or replay. Not thread-safe.
public final class ScopedExplainSource implements ExplainSource {
  private final ExplainSource all;
  private final Scope scope;
  private final EventStore history;

  private ScopedExplainSource(ExplainSource all, Scope scope, boolean allWiderSilences) {
    this.all = all;
    this.scope = scope;
    this.history = new ScopedHistory(all, scope, allWiderSilences).store();
  }

  /// What someone with this scope may see.
  public static ExplainSource of(ExplainSource all, Optional<Scope> scope) {
    return scope.isPresent() ? new ScopedExplainSource(all, scope.get(), false) : all;
  }

  /// Also has the wider silences that have muted nothing of the scope's. A replay applies them, and
  /// does not show them.
  public static ExplainSource forReplay(ExplainSource all, Optional<Scope> scope) {
    return scope.isPresent() ? new ScopedExplainSource(all, scope.get(), true) : all;
  }

  @Override
  public Instant now() {
    return all.now();
  }

  @Override
  public EventStore history() {
    return history;
  }

  @Override
  public List<String> synchronize() throws InterruptedException {
    return all.synchronize();
  }

  @Override
  public Optional<Explanation> explain(
      Fingerprint alert, List<Event> events, Optional<Scope> ignored) {
    return all.explain(alert, events, Optional.of(scope))
        .filter(found -> scope.contains(found.alert().alert().labels()))
        .map(this::withoutForeignInhibitors);
  }

  private Explanation withoutForeignInhibitors(Explanation found) {
    AlertView view = found.alert();
    AlertStatus status = view.status();
    if (status.inhibitedBy().isEmpty()) {
      return found;
    }
    List<Fingerprint> visible =
        labels(Set.copyOf(status.inhibitedBy())).stream().map(Labels::fingerprint).toList();
    return new Explanation(
        new AlertView(
            view.alert(),
            new AlertStatus(status.state(), status.silencedBy(), visible, status.mutedBy()),
            view.receivers()),
        found.state(),
        found.ways(),
        found.verdict(),
        found.reason());
  }

  @Override
  public List<Alert> alerts() {
    return all.alerts().stream().filter(alert -> scope.contains(alert.labels())).toList();
  }

  @Override
  public List<Labels> labels(Set<Fingerprint> alerts) {
    return all.labels(alerts).stream().filter(scope::contains).toList();
  }

  @Override
  public boolean discards(String receiver) {
    return all.discards(receiver);
  }

  @Override
  public List<Route> routes(Labels alert) {
    return scope.contains(alert) ? all.routes(alert) : List.of();
  }

  @Override
  public List<Heartbeats.Status> heartbeats() {
    return all.heartbeats().stream()
        .filter(each -> scope.contains(each.heartbeat().labels()))
        .toList();
  }

  @Override
  public Map<String, String> peopleByReceiver() {
    return all.peopleByReceiver();
  }

  @Override
  public Optional<RunningConfig> running(Optional<Scope> ignored) {
    return all.running(Optional.of(scope));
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
