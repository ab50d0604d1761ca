package tocsin.rules;

import java.util.List;

/// The configuration and samples that a live member has.
///
/// @param rulesHash equal on members with the same rule groups
/// @param routingHash equal on members with the same Alertmanager configuration file
/// @param completeSince the member's [SampleCoverage]
/// @param ownedGroups how many of the local groups it owns
/// @param outdatedGroups keys of the local groups whose current definition it lacks

public record RuleMemberView(
    String name,
    String rulesHash,
    String routingHash,
    long completeSince,
    int ownedGroups,
    List<String> outdatedGroups) {
  /// Copies the list.
  public RuleMemberView {
    outdatedGroups = List.copyOf(outdatedGroups);
  }
}
