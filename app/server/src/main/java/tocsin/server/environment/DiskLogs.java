package tocsin.server.environment;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import tocsin.durable.DiskThread;
import tocsin.durable.DurableLog;
import tocsin.durable.RecordLog;
import tocsin.files.PrivateFiles;
import tocsin.server.configs.HistorySchema;
import tocsin.server.files.RestoreMarker;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.environment.MapLogs;
import tocsin.server.member.environment.StartException;
import tocsin.server.metrics.ClusterMetrics;

/// The logs of the replicated maps, in the data directory.
final class DiskLogs implements MapLogs {
  private final Path folder;
  private final DiskThread disk;
  private final LastAliveMarker marker;
  private final Optional<Instant> restoredFrom;
  private final Map<String, DurableLog> logs = new ConcurrentSkipListMap<>();

  DiskLogs(DataDirectory home, Lifecycle lifecycle, ClusterMetrics metrics) throws StartException {
    folder = home.folder().resolve("state");
    disk = lifecycle.opened("disk", new DiskThread("disk"));
    try {
      restoredFrom = RestoreMarker.read(home.folder());
      marker =
          lifecycle.opened(
              "last-alive marker",
              LastAliveMarker.begin(
                  home.folder(),
                  () -> Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory()));
    } catch (IOException e) {
      throw new StartException("cannot read " + home.folder() + ": " + e, e);
    }
    metrics.logs(logs);
  }

  @Override
  public RecordLog open(String map) throws IOException {
    if (map.equals(HistorySchema.MAP.name())) {
      PrivateFiles.restrict(folder.resolve(map));
    }
    var log = DurableLog.open(folder.resolve(map), disk);
    logs.put(map, log);
    return log;
  }

  @Override
  public long lastAlive() {
    return marker.before();
  }

  @Override
  public Optional<Instant> restoredFrom() {
    return restoredFrom;
  }

  @Override
  public Optional<String> error() {
    return logs.values().stream().flatMap(log -> log.trouble().stream()).findFirst();
  }

  @Override
  public boolean hasLostRecords() {
    return logs.values().stream().anyMatch(DurableLog::hasLostRecords);
  }

  LastAliveMarker marker() {
    return marker;
  }
}
