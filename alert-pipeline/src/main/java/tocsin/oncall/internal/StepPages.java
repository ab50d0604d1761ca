package tocsin.oncall.internal;

import tocsin.alert.Alert;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The pages that the steps of escalations give. `Escalations.unwrap` returns it.
public interface StepPages {
    /// Tells which receivers are not worth waiting for.
    interface Refusals {
        /// Whether a receiver refuses a group, or has been sent it since a time and reached nobody.
        boolean test(String group, String receiver, Instant since);
    }

    /// Replaces the steps and schedules. The delivery policies must be replaced next.
    void use(OnCallConfig config, Function<String, Optional<Roster>> byName);

    /// Sets the test of whether a group cannot be delivered to a receiver.
    void skipRefusing(Refusals test);

    /// The pages of the alerts that have this start, whether or not they are due.
    List<Page> pages(String group, String receiver, Instant start);

    /// Gives the pages that are due for an alert, latest first. The function is valid for one task
    /// of the loop.
    Function<Alert, List<Page>> duePages(String group, String receiver);
}
