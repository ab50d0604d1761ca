package tocsin.server.api.alertmanager;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.reason.Reason;
import tocsin.server.member.services.BatchedList;

/// The pipeline operations that the API needs. Methods that throw InterruptedException wait for the
/// pipeline's loop. Results are immutable.
public interface Alerting {
  /// Wall time.
  Instant now();

  /// The lifetime of an alert that is posted without an end time.
  Duration resolveTimeout();

  /// How the alerts of the current request are admitted.
  default Admission admission() {
    Duration timeout = resolveTimeout();
    return new Admission(UnaryOperator.identity(), _ -> timeout);
  }

  /// Stores alerts. Returns once they are on disk, and a peer has confirmed them or none did in
  /// time.
  ///
  /// @return the number that a limit rejected
  int put(List<Alert> alerts) throws InterruptedException;

  /// The messages of the limits that the teams of these alerts have reached since they were read.
  default List<String> reachedLimits(List<Alert> posted) {
    return List.of();
  }

  /// Records that a posted alert was not accepted, or a whole request if there are no labels.
  default void rejected(Reason reason, Labels alert, String message) {}

  /// The unresolved alerts, sorted by fingerprint. The receiver filter needs to match only one of
  /// an alert's receivers.
  BatchedList<AlertView> alerts(AlertFilter filter) throws InterruptedException;

  /// The groups that have matching unresolved alerts. Groups and alerts are in Alertmanager's
  /// order.
  BatchedList<GroupView> groups(AlertFilter filter) throws InterruptedException;

  /// All silences, expired ones included.
  List<SilenceView> silences() throws InterruptedException;

  /// Looks up a silence.
  Optional<SilenceView> silence(String id) throws InterruptedException;

  /// Creates or updates a silence.
  SilenceAnswer putSilence(PostedSilence silence) throws InterruptedException;

  /// Expires a silence unless it has ended, and returns whether it exists.
  ///
  /// @param user the authenticated user, or empty
  boolean expireSilence(String id, String user) throws InterruptedException;

  /// The receivers, in file order.
  List<ReceiverView> receivers();

  /// The configuration as Alertmanager prints it, with secrets redacted.
  String configuration();

  /// What applies to each posted alert.
  ///
  /// @param labels returns the labels to store, or throws IllegalArgumentException with the reason
  ///   for refusing the alert
  /// @param resolveTimeout the lifetime of an alert with these labels and no end time
  record Admission(UnaryOperator<Labels> labels, Function<Labels, Duration> resolveTimeout) {}

  /// The status of an alert.
  ///
  /// @param state `active`, `suppressed` or `unprocessed`
  /// @param inhibitedBy alert fingerprints
  /// @param mutedBy time interval names
  /// @param silencedBy silence IDs
  record Status(
      String state, List<String> inhibitedBy, List<String> mutedBy, List<String> silencedBy) {
    /// The status of an unmuted alert.
    public static final Status ACTIVE = new Status("active", List.of(), List.of(), List.of());

    /// Copies the lists.
    public Status {
      inhibitedBy = List.copyOf(inhibitedBy);
      mutedBy = List.copyOf(mutedBy);
      silencedBy = List.copyOf(silencedBy);
    }
  }

  /// An alert as the API shows it.
  ///
  /// @param receivers in order of routing, duplicates possible
  record AlertView(Alert alert, Status status, List<String> receivers) {
    /// Copies the receivers.
    public AlertView {
      receivers = List.copyOf(receivers);
    }
  }

  /// An aggregation group as the API shows it.
  record GroupView(Labels labels, String receiver, Labels routeLabels, List<AlertView> alerts) {
    /// Copies the alerts.
    public GroupView {
      alerts = List.copyOf(alerts);
    }
  }

  /// A receiver.
  ///
  /// @param labels with its name as the label `name`
  record ReceiverView(String name, Labels labels) {}

  /// A silence as the API shows it.
  ///
  /// @param state `active`, `pending` or `expired`
  record SilenceView(
      String id,
      String state,
      List<Matcher> matchers,
      Instant startsAt,
      Instant endsAt,
      Instant updatedAt,
      String createdBy,
      String comment,
      Map<String, String> annotations) {
    /// Copies the collections.
    public SilenceView {
      matchers = List.copyOf(matchers);
      annotations = Map.copyOf(annotations);
    }

    /// Whether it has ended, and can only be recreated.
    public boolean isExpired() {
      return state.equals("expired");
    }
  }

  /// A posted silence, whose ID and start time are optional.
  record PostedSilence(
      Optional<String> id,
      List<Matcher> matchers,
      Optional<Instant> startsAt,
      Instant endsAt,
      String createdBy,
      String comment,
      Map<String, String> annotations,
      String user) {
    /// A silence that no authenticated user has posted.
    public PostedSilence(
        Optional<String> id,
        List<Matcher> matchers,
        Optional<Instant> startsAt,
        Instant endsAt,
        String createdBy,
        String comment,
        Map<String, String> annotations) {
      this(id, matchers, startsAt, endsAt, createdBy, comment, annotations, "");
    }

    /// Copies the collections.
    public PostedSilence {
      matchers = List.copyOf(matchers);
      annotations = Map.copyOf(annotations);
    }
  }

  /// The result of posting a silence.
  sealed interface SilenceAnswer {
    /// The silence was stored under this ID.
    record Stored(String id) implements SilenceAnswer {}

    /// No silence has the posted ID.
    record Unknown() implements SilenceAnswer {}

    /// Validation failed, with Alertmanager's message.
    record Invalid(String reason) implements SilenceAnswer {}
  }
}
