package tocsin.outbox;

import java.time.Duration;

/// The fixed times and sizes of the outbox. Per-receiver settings are in [DeliveryPolicy].
public final class OutboxLimits {
  /// How long a notification waits before it is persisted. Lower costs more writes in a storm.
  /// Higher widens the window in which a crash of all members loses an alert that then resolves.
  public static final Duration PERSIST_AFTER = Duration.ofSeconds(2);

  /// How often notifications without a group are checked. Higher delays their resolution.
  public static final Duration ORPHAN_CHECK_INTERVAL = Duration.ofSeconds(5);

  private OutboxLimits() {}
}
