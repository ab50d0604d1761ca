package tocsin.quota;

import java.util.Optional;
import tocsin.labels.Labels;

/// The current limits of all teams, for the components that enforce them. Thread-safe.
public interface Quotas {
  /// No teams, and so no limits.
  Quotas NONE =
      new Quotas() {
        @Override
        public String label() {
          return "";
        }

        @Override
        public Limits limitsOf(String team) {
          return Limits.NONE;
        }

        @Override
        public void reached(String team, Limit limit) {}
      };

  /// The label that names teams; empty if there are none. A reload can change it.
  String label();

  /// The limits of a team.
  Limits limitsOf(String team);

  /// Records that a limit has refused or delayed something.
  void reached(String team, Limit limit);

  /// Records a firing alert that [Limit#ALERTS] has refused.
  default void lost(String team, Labels alert) {}

  /// The team of an alert or series, if it has one and that has this limit.
  default Optional<String> limitedTeam(Labels labels, Limit limit) {
    String label = label();
    return label.isEmpty()
        ? Optional.empty()
        : labels.find(label).filter(team -> limitsOf(team).of(limit) > 0);
  }

  /// Records that a limit has refused or delayed something, and returns the message for it.
  default String refuse(String team, Limit limit) {
    reached(team, limit);
    return limit.exceeded(team, limitsOf(team).of(limit));
  }
}
