package tocsin.notify.plan;

import com.google.common.collect.Sets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;

/// Everything that the planner reads.
///
/// @param flushed the alerts of the pending flushes, sorted
/// @param due alerts that an earlier plan, on any member, wanted to send as firing
/// @param latest the newest known version of an alert
/// @param log what the receiver has been sent
public record PlanInput(
    List<Alert> flushed,
    Set<Fingerprint> due,
    Function<Fingerprint, @Nullable Alert> latest,
    Function<Alert, Eligibility> eligibility,
    Deduplication log,
    boolean closesIncidents,
    Instant now) {
  /// A copy in which these alerts are not meant for the receiver.
  public PlanInput without(Set<Fingerprint> ids) {
    if (ids.isEmpty()) {
      return this;
    }
    return new PlanInput(
        flushed,
        due,
        latest,
        alert ->
            ids.contains(alert.fingerprint())
                ? new Eligibility.Excluded()
                : eligibility.apply(alert),
        log,
        closesIncidents,
        now);
  }

  /// A copy in which no earlier plan wanted to send these alerts.
  PlanInput notDue(Set<Fingerprint> ids) {
    return new PlanInput(
        flushed, Sets.difference(due, ids), latest, eligibility, log, closesIncidents, now);
  }
}
