package tocsin.notify;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.history.detail.KeptAlerts;
import tocsin.receipt.Ticket;

/// The result of one send. Expected failures are values; only bugs throw.
public sealed interface SendResult {
  /// The receiver accepted the notification.
  ///
  /// @param receiverData state for the group's next notification, such as the ID of a message to
  ///   update; replicated with the notification log
  /// @param reply a summary of the response for the history, without secrets
  /// @param ticket identifies a request whose outcome the provider will report later
  /// @param kept which alerts the payload had, if it left some out
  /// @param deferred the recipients that the server deferred while it accepted others
  /// @param templateError why a field was replaced or left empty; empty if no template failed
  record Delivered(
      Map<String, String> receiverData,
      String reply,
      Optional<Ticket> ticket,
      Optional<KeptAlerts> kept,
      List<String> deferred,
      String templateError)
      implements SendResult {
    /// Copies the collections.
    public Delivered {
      receiverData = Map.copyOf(receiverData);
      deferred = List.copyOf(deferred);
    }

    /// A complete notification that all recipients have accepted.
    public Delivered(Map<String, String> receiverData, String reply) {
      this(receiverData, reply, Optional.empty(), Optional.empty(), List.of(), "");
    }

    public Delivered withReceiverData(Map<String, String> data) {
      return new Delivered(data, reply, ticket, kept, deferred, templateError);
    }

    public Delivered withReply(String text) {
      return new Delivered(receiverData, text, ticket, kept, deferred, templateError);
    }

    public Delivered withTicket(Ticket accepted) {
      return new Delivered(
          receiverData, reply, Optional.of(accepted), kept, deferred, templateError);
    }

    public Delivered withKept(KeptAlerts alerts) {
      return new Delivered(
          receiverData, reply, ticket, Optional.of(alerts), deferred, templateError);
    }

    public Delivered withDeferred(List<String> addresses) {
      return new Delivered(receiverData, reply, ticket, kept, addresses, templateError);
    }

    public Delivered withTemplateError(String error) {
      return new Delivered(receiverData, reply, ticket, kept, deferred, error);
    }
  }

  /// A retryable failure.
  ///
  /// @param pause the minimum wait that the receiver asked for, or zero
  /// @param inDoubt whether the receiver may have accepted the request
  record Retryable(Duration pause, FailureReason reason, String cause, boolean inDoubt)
      implements SendResult {
    /// A failure where the receiver certainly did not accept the request.
    public Retryable(Duration pause, FailureReason reason, String cause) {
      this(pause, reason, cause, false);
    }

    /// Whether the receiver has seen the request, and may have failed because of its alerts.
    boolean mayConcernContent() {
      return inDoubt || reason == FailureReason.SERVER_ERROR;
    }

    /// Whether the receiver began its work, and then responded with an error or hung up.
    boolean brokeOff() {
      return inDoubt && reason != FailureReason.CONTEXT_DEADLINE_EXCEEDED;
    }

    /// A copy with another cause.
    public Retryable saying(String other) {
      return new Retryable(pause, reason, other, inDoubt);
    }
  }

  /// Trying again cannot help: bad credentials, malformed request, unknown channel.
  record Refused(FailureReason reason, String cause) implements SendResult {
    /// Whether the receiver may accept other alerts. Providers use one status for many causes.
    boolean mayConcernContent() {
      return reason != FailureReason.AUTH_ERROR;
    }
  }

  /// The `reason` label of `alertmanager_notifications_failed_total`.
  enum FailureReason {
    /// Nothing more is known.
    OTHER("other"),
    /// HTTP 4xx.
    CLIENT_ERROR("clientError"),
    /// HTTP 5xx.
    SERVER_ERROR("serverError"),
    /// The context ended.
    CONTEXT_CANCELED("contextCanceled"),
    /// The deadline passed.
    CONTEXT_DEADLINE_EXCEEDED("contextDeadlineExceeded"),
    /// HTTP 401, or another refused login.
    AUTH_ERROR("authError"),
    /// HTTP 403, which is also how a firewall refuses a text.
    FORBIDDEN("authError"),
    /// HTTP 429.
    RATE_LIMITED("rateLimited"),
    /// A template failed.
    TEMPLATE_ERROR("templateError");

    private final String label;

    FailureReason(String label) {
      this.label = label;
    }

    /// The metric's label value.
    public String label() {
      return label;
    }
  }
}
