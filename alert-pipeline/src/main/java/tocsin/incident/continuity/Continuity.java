package tocsin.incident.continuity;

import java.time.Instant;
import tocsin.alert.Alert;

/// Decides whether an alert continues its incident or begins a new one. The first row that applies
/// decides:
///
/// ```text
/// was held in a restored backup, and fires again                          new
/// has the same start, or an earlier one                                   same
/// has a later start, and was last heard of before a restore or an outage  new
/// has a later start, after the end of an acknowledged incident            new
/// has a later start, and a flush saw its end                              new
/// has any other later start: a flap between two flushes, a restarted
///   Prometheus, the other replica                                         same
/// ```
public final class Continuity {
  /// What shows that the known incident has ended, or may have. The history stores the names.
  public enum Evidence {
    HELD_IN_BACKUP("its rule fired again after a restore"),
    RESTORE("it began after the restored backup"),
    OUTAGE("it began during or after an outage of all members"),
    ACKNOWLEDGED("it fired again after an acknowledged one"),
    END_FLUSHED("it fired again after it had ended");

    private final String text;

    Evidence(String text) {
      this.text = text;
    }

    /// A clause that follows "a new incident".
    public String text() {
      return text;
    }
  }

  private Continuity() {}

  /// Whether an alert begins a new incident. Without any evidence it does not.
  ///
  /// @param known a time by which the known incident had begun
  public static boolean isNew(Alert alert, Instant known, Evidence evidence) {
    return evidence == Evidence.HELD_IN_BACKUP || alert.startsAt().isAfter(known);
  }

  /// Whether an integration with `send_resolved: false` gets the next incident of an alert whose
  /// end a flush saw, while the rest of its group fires. Alertmanager's does not, and that stays
  /// wherever its configuration alone applies.
  public static boolean isSentAgain(boolean acknowledged, boolean hasSteps) {
    return acknowledged || hasSteps;
  }
}
