package tocsin.outbox;

import java.time.Duration;

/// The fixed times and sizes of the outbox. Per-receiver settings are in [Terms].
public final class OutboxLimits {
    /// How long a notification waits before it is persisted. Lower costs more writes in a storm.
    /// Higher widens the window in which a crash of all members loses an alert that then resolves.
    public static final Duration PERSIST_AFTER = Duration.ofSeconds(2);

    /// How often notifications without a group are checked. Higher delays their resolution.
    public static final Duration ORPHAN_CHECK_INTERVAL = Duration.ofSeconds(5);

    /// Resolved groups that may wait for one destination. Further ones become dead letters.
    static final int MAX_RESOLVED_BACKLOG = 100_000;

    /// For this long after its own success, a member ignores a peer's report that a destination is
    /// down. Higher sends more requests to a failed destination; lower lets one member's network
    /// fault slow all.
    static final Duration TRUST_OWN_SUCCESS = Duration.ofMinutes(1);

    /// A `Retry-After` that extends a pause by less is not replicated again.
    static final Duration PAUSE_RESOLUTION = Duration.ofSeconds(1);

    private OutboxLimits() {}
}
