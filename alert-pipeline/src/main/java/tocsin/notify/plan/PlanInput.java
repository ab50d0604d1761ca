package tocsin.notify.plan;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.nflog.LogEntry;

/// Everything that the planner reads.
///
/// @param flushed the alerts of the pending flushes, sorted
/// @param due alerts that an earlier plan, on any member, wanted to send as firing
/// @param latest the newest known version of an alert
/// @param last the notification log entry
/// @param open alerts that the receiver has, or may have, seen firing and not resolved
/// @param repeatBefore a notification older than this is repeated
public record PlanInput(
    List<Alert> flushed,
    Set<Fingerprint> due,
    Function<Fingerprint, @Nullable Alert> latest,
    Function<Alert, Eligibility> eligibility,
    Optional<LogEntry> last,
    Set<Fingerprint> open,
    boolean sendResolved,
    boolean closesIncidents,
    Instant repeatBefore,
    Instant now) {}
