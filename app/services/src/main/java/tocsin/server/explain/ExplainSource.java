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
import tocsin.pipeline.Explanation;
import tocsin.routing.Route;
import tocsin.server.explain.path.RunningConfig;

/// The state of the member that answers. Methods may block.
public interface ExplainSource {
  Instant now();

  /// This member's copy of the cluster's history.
  EventStore history();

  /// Fetches the peers' latest events, and returns a sentence for each reason that some may be
  /// missing.
  List<String> synchronize() throws InterruptedException;

  /// The current state of an alert; empty once it has left the alert store.
  ///
  /// @param events its history, oldest first
  /// @param scope what the texts may mention; a source with a scope of its own uses that
  Optional<Explanation> explain(Fingerprint alert, List<Event> events, Optional<Scope> scope);

  /// The alerts in the store, including recently resolved ones.
  List<Alert> alerts();

  /// The labels of those of these alerts that are in the store.
  List<Labels> labels(Set<Fingerprint> alerts);

  /// Whether a receiver reaches no integration, not even through its steps.
  boolean discards(String receiver);

  /// The routes that an alert matches.
  default List<Route> routes(Labels alert) {
    return List.of();
  }

  /// The configuration and silences in force; empty for a source without a pipeline.
  ///
  /// @param scope the reader's; a source with a scope of its own uses that
  default Optional<RunningConfig> running(Optional<Scope> scope) {
    return Optional.empty();
  }

  /// Whether the number of groups is limited.
  default boolean limitsGroups() {
    return false;
  }

  /// Whether a member, as the history names it, is part of the cluster now.
  default boolean isLive(String member) {
    return true;
  }

  /// The heartbeats as of now.
  default List<Heartbeats.Status> heartbeats() {
    return List.of();
  }

  /// By receiver, the one person whom it reaches.
  default Map<String, String> peopleByReceiver() {
    return Map.of();
  }

  /// The memory that reports may use.
  MemoryPool memory();
}
