package tocsin.server.files;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// What `tocsin replay` tells a member about a change, beside the texts of rules and schedules.
///
/// @param outline the [tocsin.config.alertmanager.RoutingOutline] of `alertmanager.yml`
/// @param base the digests before the change; empty to compare with the member's files
/// @param unchanged the paths of the rule files that the base has too
/// @param deleted the rule files that only the base has, as texts by path
/// @param unevaluated the changes that only the command knows of

public record ReplayedFiles(
    Optional<String> outline,
    FileDigests digests,
    Optional<FileDigests> base,
    Origin origin,
    List<String> unchanged,
    Map<String, String> deleted,
    List<String> unevaluated) {
  /// Refuses a request that lacks a field.
  public ReplayedFiles {
    Objects.requireNonNull(digests, "digests");
    Objects.requireNonNull(origin, "origin");
  }

  /// Where the rule files of a request come from.
  public enum Origin {
    /// Each was named, so it is meant to be loaded.
    NAMED,
    /// They are all that a folder has. Some may be for no server, and loaded ones may be missing.
    FOLDER,
    /// The same, and a base says which have changed and which were deleted.
    FOLDER_AND_BASE
  }
}
