package tocsin.notify.delivery;

import java.time.Duration;
import tocsin.cluster.ClusterTiming;
import tocsin.notify.lease.PeerWaitPolicy;
import tocsin.notify.plan.Plan;
import tocsin.notify.plan.Selection;
import tocsin.outbox.DeliveryPolicy;

/// What [DeliveryMachine] may read besides its state. No method changes the delivery.
public interface DeliveryContext {
  /// What should be sent now.
  Plan plan();

  /// A snapshot of the cluster.
  PeerWaitPolicy peers();

  /// The cluster's timeouts.
  ClusterTiming timing();

  /// The receiver's delivery policy.
  DeliveryPolicy policy();

  /// Whether the integration receives resolved alerts.
  boolean sendResolved();

  /// Whether the integration opens incidents, which a resolution closes.
  default boolean closesIncidents() {
    return false;
  }

  /// The remaining `Retry-After` of the notification's templated target, or zero.
  Duration targetPause(Plan.Send plan);

  /// Whether the destination's backlog of resolved groups is over its limit.
  boolean isBacklogFull();

  /// Whether the outbox entry names firing alerts that `sent` lacks, or some recipients still lack
  /// it.
  boolean hasMoreThan(Selection sent);

  /// Whether the member is shutting down.
  boolean isShuttingDown();

  /// A random number from 0 to 1.
  double jitter();
}
