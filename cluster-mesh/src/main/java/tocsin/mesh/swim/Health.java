package tocsin.mesh.swim;

/// Lifeguard's local health score. A member that runs late or misses responses probes less often,
/// and waits longer before it suspects others.
public final class Health {
  /// The maximum score. It quadruples timeouts, and still detects failures within seconds.
  static final int WORST = 3;

  private int score;
  private long accusations;
  private long denials;

  Health() {}

  /// A snapshot of the local health.
  ///
  /// @param score from 0 (healthy) to 3
  /// @param accusations how often this member was the first to suspect another
  /// @param denials how often it refuted a suspicion
  public record Reading(int score, long accusations, long denials) {
    /// The initial state.
    public static final Reading WELL = new Reading(0, 0, 0);
  }

  Reading reading() {
    return new Reading(score, accusations, denials);
  }

  void accuses() {
    accusations++;
  }

  /// Records that this member had to refute a status.
  void refuted(Standing said) {
    if (said != Standing.LEFT) {
      denials++;
      worse(1);
    }
  }

  void better() {
    score = Math.max(0, score - 1);
  }

  void worse(int by) {
    score = Math.min(WORST, score + by);
  }

  /// Scales a timeout by the score.
  long stretched(long nanos) {
    return nanos * (score + 1);
  }
}
