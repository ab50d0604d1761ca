package tocsin.server.explain;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventStore;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;
import tocsin.pipeline.Explanation;

/// A member that has nothing but a history.
public record HistoryOnly(EventStore history, Instant now) implements ExplainSource {
  HistoryOnly(EventStore history) {
    this(history, Instant.EPOCH);
  }

  @Override
  public List<String> synchronize() {
    return List.of();
  }

  @Override
  public Optional<Explanation> explain(
      Fingerprint alert, List<Event> events, Optional<Scope> scope) {
    return Optional.empty();
  }

  @Override
  public List<Alert> alerts() {
    return List.of();
  }

  @Override
  public List<Labels> labels(Set<Fingerprint> alerts) {
    return List.of();
  }

  @Override
  public boolean discards(String receiver) {
    return false;
  }

  @Override
  public MemoryPool memory() {
    return MemoryBudget.unlimited().pool(MemoryUse.ALERTS);
  }
}
