package tocsin.jepsen.oracle;

import java.time.Duration;
import java.util.Locale;

/// A fault of the oracle workload.
public enum SampleFault {
  /// A member is killed, and stays down for as long as most rules look back.
  KILL,
  /// A member is killed and returns with an empty disk, in half of the cases under its name.
  DISK_WIPE,
  /// No member gets samples. The senders then deliver their backlogs.
  SENDER_LAG,
  /// No member gets the samples of one site, which has the same metrics as a punctual one.
  SITE_LAG,
  /// A member loses its peers and its senders for longer than the tolerance.
  CUT_OFF,
  /// A member loses its peers, and both sides get a share of the samples.
  PARTITION,
  /// All members are killed. The senders deliver their backlogs when they return.
  DOWNTIME,
  /// A member shuts down, and stays down for as long as most rules look back.
  RESTART,
  /// A member is stopped with `SIGSTOP`.
  PAUSE,
  /// The load balancer sends nothing to a member.
  UNFED_MEMBER,
  /// The elected Prometheus of the pair is killed.
  REPLICA_FAILOVER;

  private static final Duration SHORTEST = Duration.ofSeconds(12);

  Duration length(Timing timing) {
    return switch (this) {
      case SENDER_LAG, SITE_LAG, DOWNTIME -> timing.steps(12);
      case PARTITION -> timing.steps(9);
      case CUT_OFF -> timing.lookback().plus(timing.steps(6));
      case KILL, DISK_WIPE, RESTART, PAUSE, UNFED_MEMBER, REPLICA_FAILOVER ->
          timing.steps(4).compareTo(SHORTEST) > 0 ? timing.steps(4) : SHORTEST;
    };
  }

  /// Whether notifications may be late.
  boolean delays() {
    return this != UNFED_MEMBER && this != REPLICA_FAILOVER;
  }

  /// Whether a member evaluates rules without some of the samples.
  boolean withholdsSamples() {
    return this == SENDER_LAG || this == SITE_LAG || this == DOWNTIME || partitions();
  }

  /// Whether two sides evaluate and notify.
  boolean partitions() {
    return this == CUT_OFF || this == PARTITION;
  }

  /// Whether a member may stop between sending a notification and logging it.
  boolean crashes() {
    return this == KILL || this == DISK_WIPE || this == DOWNTIME || this == PAUSE;
  }

  /// The name on the command line and in reports.
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
