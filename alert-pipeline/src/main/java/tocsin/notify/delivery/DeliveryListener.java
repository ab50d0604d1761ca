package tocsin.notify.delivery;

import tocsin.nflog.LogKey;
import tocsin.notify.plan.Plan;

/// Observes every step of every delivery on this member. History, logs and metrics are derived from
/// these steps. Called on the pipeline's loop, before the effects run; must not block.
@FunctionalInterface
public interface DeliveryListener {
    /// A step was taken.
    ///
    /// @param plan the most recent plan
    void stepped(
            LogKey key,
            DeliveryState before,
            DeliveryEvent event,
            DeliveryMachine.Step step,
            Plan plan);
}
