package tocsin.server.environment;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;
import tocsin.history.DiskHistory;
import tocsin.history.HistoryReplication;
import tocsin.history.HistorySettings;
import tocsin.mesh.wire.Lane;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.environment.Connection;
import tocsin.server.member.environment.StartException;

/// The files of the alert history, and their replication.
///
/// @param replication empty if clustering is off
public record StoredHistory(DiskHistory disk, Optional<HistoryReplication> replication) {
  private static final int DEFAULT_WEB_PORT = 9093;
  private static final int HEAP_PER_INDEX_BYTE = 64;

  static StoredHistory open(
      Options options,
      Connection peers,
      InstantSource clock,
      Lifecycle lifecycle,
      PrometheusRegistry registry)
      throws StartException {
    Path folder = options.storage().path().resolve("history");
    Options.History limits = options.storage().history();
    var settings =
        new HistorySettings(
            peers.links().self(),
            host(options),
            limits.bytes(),
            limits.retention(),
            Runtime.getRuntime().maxMemory() / HEAP_PER_INDEX_BYTE,
            clock);
    DiskHistory disk;
    try {
      disk = lifecycle.opened("history", new DiskHistory(folder, settings, registry));
    } catch (IOException e) {
      throw new StartException("cannot open the alert history in " + folder + ": " + e, e);
    }
    return new StoredHistory(
        disk,
        peers
            .channel(HistoryReplication.CAPABILITY, Lane.HISTORY)
            .map(channel ->
                lifecycle.opened("history replication", new HistoryReplication(disk, channel))));
  }

  /// The port tells apart members that share a machine.
  private static String host(Options options) {
    int port = options.web().listen().getFirst().port();
    return options
        .cluster()
        .name()
        .orElseGet(
            () -> Networks.hostName() + (port == DEFAULT_WEB_PORT || port == 0 ? "" : ":" + port));
  }
}
