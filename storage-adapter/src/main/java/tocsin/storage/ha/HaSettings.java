package tocsin.storage.ha;

import java.time.Duration;
import java.util.List;

/// How the replicas of a Prometheus pair are recognised.
///
/// @param replicaLabel the label that differs between replicas; empty turns deduplication off
/// @param clusterLabels the labels that together identify a pair
/// @param failoverTimeout how long the elected replica may be silent, or behind its twin. Raising
///   it lengthens the gap in the data at a failover. Below the time between a replica's requests,
///   the election alternates
public record HaSettings(
        String replicaLabel, List<String> clusterLabels, Duration failoverTimeout) {
    /// Copies the labels.
    public HaSettings {
        clusterLabels = List.copyOf(clusterLabels);
    }
}
