package tocsin.rules.state;

import static tocsin.duration.Instants.earlier;
import static tocsin.duration.Instants.later;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.rules.AlertChanges;
import tocsin.rules.RuleSettings;
import tocsin.rules.group.Rule;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.replicated.AlertTimeline.Span;
import tocsin.rules.replicated.LedgerEntry;

/// The alerts that one evaluation or rewind of a rule sends, converted for the pipeline.
public final class AlertBatch {
  private final Rule rule;
  private final boolean shadow;
  private final RuleSettings settings;
  private final Duration validity;
  private final Instant validFrom;
  private final List<Alert> ended = new ArrayList<>();
  private final List<Alert> missed = new ArrayList<>();
  private final List<Alert> overtaken = new ArrayList<>();
  private final List<Alert> current = new ArrayList<>();
  private final List<Alert> held = new ArrayList<>();
  private final List<Alert> foundLate = new ArrayList<>();
  private final List<Alert> rewound = new ArrayList<>();

  /// @param validFrom a firing alert expires four resends after this
  AlertBatch(RuleGroup group, Rule rule, RuleSettings settings, Instant validFrom) {
    this.rule = rule;
    this.shadow = group.isShadow();
    this.settings = settings;
    this.validity =
        Collections.max(List.of(group.interval(), settings.resendDelay())).multipliedBy(4);
    this.validFrom = validFrom;
  }

  /// Adds a message for a ledger entry.
  void add(
      Labels labels,
      Labels annotations,
      IncidentDiff.Kind kind,
      LedgerEntry entry,
      Instant updatedAt) {
    // With clock skew, a start or an end can be in the future.
    Instant end =
        entry.status() instanceof LedgerEntry.Closed closed
            ? earlier(closed.end(), updatedAt)
            : validFrom.plus(validity);
    Instant start = earlier(entry.start(), earlier(end, updatedAt));
    var alert =
        new Alert(
            labels,
            annotations,
            start,
            end,
            updatedAt,
            settings.externalUrl() + rule.graphPath(),
            false);
    switch (kind) {
      case OPEN -> current.add(alert);
      case FOUND_LATE -> {
        current.add(alert);
        foundLate.add(alert);
      }
      case RESOLVED -> ended.add(alert);
      case MISSED -> missed.add(alert);
      case OVERTAKEN -> overtaken.add(alert);
      case NOTHING -> {}
    }
    if (entry.status() instanceof LedgerEntry.Held hold) {
      held.add(alert.endingAt(later(start, earlier(hold.end(), updatedAt))));
    }
  }

  /// Adds an incident of a rewind's fold, which has reached `at`.
  void addRewound(Labels labels, Span incident, Instant at) {
    Instant start = earlier(incident.start(), incident.end());
    rewound.add(new Alert(labels, Labels.EMPTY, start, incident.end(), at, "", false));
  }

  /// Whether it comes from a group in shadow mode.
  boolean isShadow() {
    return shadow;
  }

  /// What is to be sent. That is nothing after most evaluations, and always in shadow mode.
  public AlertChanges changes() {
    return shadow
        ? AlertChanges.NONE
        : new AlertChanges(rewound, held, foundLate, ended, missed, overtaken, current);
  }
}
