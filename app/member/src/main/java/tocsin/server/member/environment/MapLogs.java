package tocsin.server.member.environment;

import java.util.Optional;
import tocsin.mesh.LogStores;

/// The logs of a member's replicated maps.
public interface MapLogs extends LogStores {
  /// The error that keeps a log from being written, if any. Thread-safe.
  Optional<String> error();

  /// Whether stored records were unreadable at the start. Thread-safe.
  boolean hasLostRecords();
}
