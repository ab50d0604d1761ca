package tocsin.server.teams;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.quota.Limit;

/// What one team uses.
///
/// @param amounts one for each [Limit], in its order
public record TeamUsage(Scope team, List<Amount> amounts) {
  /// Copies the amounts.
  public TeamUsage {
    amounts = List.copyOf(amounts);
  }

  /// The use of one limit.
  ///
  /// @param maximum zero for no limit
  public record Amount(
      Limit limit, long used, long maximum, Optional<TeamQuotas.Reached> reached) {}

  /// The team's name.
  public String name() {
    return team.values().getFirst();
  }
}
