package tocsin.jepsen.oracle;

import java.util.Locale;

/// A fault of the oracle workload.
public enum SampleFault {
    /// A member is killed, and stays down for longer than the rules look back.
    KILL,
    /// A member shuts down, and stays down as long.
    RESTART,
    /// A member is stopped with `SIGSTOP`.
    PAUSE,
    /// A member is killed and returns with an empty disk.
    DISK_WIPE,
    /// The load balancer sends nothing to a member.
    UNFED_MEMBER,
    /// Samples arrive later than the rules look back.
    SENDER_LAG,
    /// The elected Prometheus of the pair is killed.
    REPLICA_FAILOVER;

    /// The name on the command line and in histories.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
