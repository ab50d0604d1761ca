package tocsin.server.teams;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tocsin.yaml.Problems.Problem;

/// A place where teams keep configuration.
public interface TeamSource {
  /// All current documents. It must be quick, and is called from several threads.
  List<TeamDocument> documents();

  /// False until the source has delivered all of its documents.
  default boolean isComplete() {
    return true;
  }

  /// Where the last valid version of each document is kept for restarts, secrets included.
  ///
  /// It is empty for a source that stores only what [TeamConfigs#check] has accepted. The limits
  /// are then not checked again, so that lowering one removes nothing that runs.
  Optional<Path> lastValidFolder();

  /// Rewrites why one of the last [#documents] was rejected, before that is logged or shown.
  default List<Problem> describe(TeamDocument document, List<Problem> errors) {
    return errors;
  }
}
