package tocsin.mesh;

import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import tocsin.durable.RecordLog;

/// Opens one log for each replicated map.
@FunctionalInterface
public interface LogStores {
  /// Opens the log of a map.
  ///
  /// @throws IOException when it cannot be read or written
  RecordLog open(String map) throws IOException;

  /// When this member last ran, in epoch milliseconds, from a source other than its logs; 0 if
  /// unknown.
  default long lastAlive() {
    return 0;
  }

  /// When the backup was taken, if the logs have recently been restored from one.
  default Optional<Instant> restoredFrom() {
    return Optional.empty();
  }
}
