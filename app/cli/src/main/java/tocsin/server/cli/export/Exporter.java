package tocsin.server.cli.export;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import tocsin.alert.Alert;

/// Writes a member's state in Alertmanager's formats. The server module provides it as a service,
/// because only that module can read replicated maps.
public interface Exporter {
  /// What was written.
  record Summary(int silences, int notifications, List<String> warnings) {}

  /// Whether a directory has files of Alertmanager that Tocsin neither imported nor wrote.
  boolean hasUnimportedFiles(Path directory) throws IOException;

  /// The alerts of event senders that fire in a data directory.
  List<Alert> openEvents(Path data) throws IOException;

  /// Writes `silences` and `nflog` into `target`.
  ///
  /// @param retention how long Alertmanager keeps a silence after its end
  Summary export(Path data, Path target, Duration retention) throws IOException;
}
