package tocsin.server.reload;

import tocsin.alert.Alert;
import tocsin.labels.Labels;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/// Decides when to send `TocsinConfigInvalid`. Its labels do not name the member, so one mistake is
/// one alert, which expires once no member renews it.
final class InvalidConfigAlert {
    /// Files that belong together can change a moment apart, and the next reload then succeeds.
    private static final Duration PENDING = Duration.ofSeconds(30);

    private static final Duration RESEND = Duration.ofSeconds(30);

    /// A longer one delays the resolution. A shorter one ends while a single member restarts.
    private static final Duration LIFETIME = Duration.ofMinutes(2);

    private Optional<Instant> since = Optional.empty();
    private Instant due;

    /// An error that exists at the start is reported at once.
    InvalidConfigAlert(Instant start) {
        due = start;
    }

    /// The alert to send now, if any.
    ///
    /// @param errors one on each line; empty if all files are valid
    Optional<Alert> check(Instant now, Optional<String> errors) {
        if (errors.isEmpty()) {
            since = Optional.empty();
            due = now.plus(PENDING);
            return Optional.empty();
        }
        if (now.isBefore(due)) {
            return Optional.empty();
        }
        due = now.plus(RESEND);
        since = Optional.of(since.orElse(now));
        return Optional.of(
                new Alert(
                        Labels.of(Labels.ALERT_NAME, "TocsinConfigInvalid", "severity", "critical"),
                        Labels.of(
                                "summary",
                                "Tocsin runs with its last valid configuration",
                                "description",
                                "Changes will not apply until the files are corrected. "
                                        + LoadRecorder.errors(errors.get(), Set.of())),
                        since.get(),
                        now.plus(LIFETIME),
                        now,
                        "",
                        false));
    }
}
