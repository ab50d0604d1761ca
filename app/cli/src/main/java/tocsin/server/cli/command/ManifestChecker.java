package tocsin.server.cli.command;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Validates the Prometheus Operator's objects. The module that converts them provides it.
public interface ManifestChecker {
  /// The findings in the objects of one file. It assumes that their Secrets exist.
  ///
  /// @param routing the server's `alertmanager.yml`, whose `global` their receivers inherit
  List<Finding> check(Globals globals, Path file, Optional<Path> routing);
}
