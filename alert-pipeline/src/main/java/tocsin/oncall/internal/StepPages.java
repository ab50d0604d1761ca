package tocsin.oncall.internal;

import tocsin.alert.Alert;
import tocsin.incident.internal.NewIncident;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;

/// The pages that the steps of escalations give. `Escalations.unwrap` returns it.
public interface StepPages {
    /// Replaces the configuration. The delivery policies must be replaced next.
    void use(Reach reach);

    /// The configuration in force. Thread-safe.
    Reach reach();

    /// Sets how the notifications of each group have gone.
    void follow(Function<String, Deliveries> byGroup);

    /// Starts, passes on and stops the timers of a group's alerts. The caller sends the pages that
    /// are due at once.
    void flushed(GroupFlush flush);

    /// Stops the timers of muted alerts between flushes, and reports them.
    void stop(Predicate<Alert> isMuted, Stopped listener);

    /// Calls back with the key and the receiver of each group that has timers.
    void forEachGroup(BiConsumer<String, String> action);

    /// When an earlier incident of the alert was acknowledged, unless that acknowledgement has
    /// ended.
    Optional<Instant> earlierAcknowledgement(Alert alert);

    /// Removes the timers of the incidents before these, and ends their acknowledgements at a time.
    void restart(String group, String receiver, List<NewIncident> incidents, Instant at);

    /// Gets the alerts of a group whose timers were stopped.
    interface Stopped {
        void accept(String group, String receiver, List<Alert> alerts);
    }

    /// The chain of a group's alerts that have this start.
    Chain chain(String group, String receiver, Instant start);

    /// Gives the pages that are due for an alert, latest first. The function is valid for one task
    /// of the loop.
    Function<Alert, List<Page>> duePages(String group, String receiver);

    /// By receiver, the unacknowledged alerts for which every step and fallback has failed.
    ///
    /// @param hasGroup whether a group key and receiver still have a route
    Map<String, Set<Alert>> failed(BiPredicate<String, String> hasGroup);
}
