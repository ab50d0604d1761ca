package tocsin.rules.state;

import static tocsin.duration.Instants.earlier;
import static tocsin.duration.Instants.later;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.rules.AlertSink;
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

  /// Whether it comes from a group in shadow mode, and must not be sent.
  public boolean isShadow() {
    return shadow;
  }

  /// Whether it has nothing to send, as after most evaluations.
  public boolean isEmpty() {
    return current.isEmpty()
        && ended.isEmpty()
        && held.isEmpty()
        && rewound.isEmpty()
        && missed() == 0;
  }

  /// The number of incidents that had ended without being sent.
  public int missed() {
    return missed.size() + overtaken.size();
  }

  /// Sends the incidents of each alert in their order. Alerts of different rules arrive together,
  /// so that none outruns one that inhibits it.
  public static void send(List<AlertBatch> batches, AlertSink sink) {
    send(batches, batch -> batch.rewound, sink::rewound);
    send(batches, batch -> batch.held, sink::held);
    send(batches, batch -> batch.foundLate, sink::foundLate);
    if (batches.stream().allMatch(batch -> batch.missed() == 0 && batch.endsNoCurrentAlert())) {
      send(
          batches,
          batch -> Stream.concat(batch.ended.stream(), batch.current.stream()).toList(),
          sink::accept);
      return;
    }
    send(batches, batch -> batch.ended, sink::accept);
    send(batches, batch -> batch.missed, sink::acceptMissed);
    send(batches, batch -> batch.overtaken, sink::acceptOvertaken);
    send(batches, batch -> batch.current, sink::accept);
  }

  private boolean endsNoCurrentAlert() {
    Set<Labels> labels = ended.stream().map(Alert::labels).collect(Collectors.toSet());
    return current.stream().noneMatch(alert -> labels.contains(alert.labels()));
  }

  private static void send(
      List<AlertBatch> batches, Function<AlertBatch, List<Alert>> part, Consumer<List<Alert>> to) {
    var alerts = new ArrayList<Alert>();
    batches.forEach(batch -> alerts.addAll(part.apply(batch)));
    if (!alerts.isEmpty()) {
      to.accept(alerts);
    }
  }
}
