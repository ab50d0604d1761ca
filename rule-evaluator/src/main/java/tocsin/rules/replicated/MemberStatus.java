package tocsin.rules.replicated;

import java.time.Instant;
import java.util.List;

/// What a member advertises so that all members choose the same owners.
///
/// @param ready false while the member starts or stops, or is not fit
/// @param completeSince its [tocsin.rules.SampleCoverage]
/// @param routingHash the hash of its Alertmanager configuration

public record MemberStatus(
    boolean ready,
    long completeSince,
    long routingHash,
    List<LoadedGroup> groups,
    Instant updatedAt) {
  /// One member's definition of a group.
  ///
  /// @param key the full path and name
  /// @param shortKey the same without the directory, which may differ between members
  /// @param rulesHash covers rule names, labels and expressions, so it survives a rename
  /// @param definitionHash covers the whole group and the groups that record its inputs
  /// @param ruleCount the number of rules in those groups
  /// @param reachMillis how far back they read the embedded store, or [#READS_NOTHING]
  /// @param changedAt when the member changed to this definition, in epoch milliseconds; 0 if it
  ///   has had it since its first start
  public record LoadedGroup(
      String key,
      String shortKey,
      long rulesHash,
      long definitionHash,
      long ruleCount,
      long reachMillis,
      long changedAt) {
    public static final long READS_NOTHING = -1;

    public LoadedGroup withChangedAt(long millis) {
      return new LoadedGroup(
          key, shortKey, rulesHash, definitionHash, ruleCount, reachMillis, millis);
    }

    public boolean isCovered(long completeSince, Instant now) {
      return reachMillis == READS_NOTHING || completeSince <= now.toEpochMilli() - reachMillis;
    }
  }

  public long rulesHash() {
    return groups.stream().mapToLong(LoadedGroup::definitionHash).sum();
  }
}
