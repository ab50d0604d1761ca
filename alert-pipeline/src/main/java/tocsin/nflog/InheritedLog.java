package tocsin.nflog;

import java.util.List;
import java.util.Optional;
import tocsin.alert.Alert;

/// The notifications of a system that Tocsin replaces, which must not be sent again.
@FunctionalInterface
public interface InheritedLog {
  /// The last notification for a key, reduced to those of `alerts` that it contained.
  Optional<LogEntry> last(LogKey key, List<Alert> alerts);
}
