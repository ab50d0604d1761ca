package tocsin.rules;

import java.util.Optional;
import java.util.function.Supplier;

/// One way in which a live rule group uses an external storage.
///
/// @param isSuspect whether the group's evaluations on this member suggest that it does not work
/// @param check tries it without changing the storage, and returns the error, if any. It blocks,
///   and may be called from any thread
public record StorageAccess(
    RuleGroupSpec group, Kind kind, boolean isSuspect, Supplier<Optional<String>> check) {
  /// What the group does.
  public enum Kind {
    /// It runs its queries there.
    QUERY,
    /// It writes its results there.
    WRITE
  }
}
