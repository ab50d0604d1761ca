package tocsin.notify;

import java.time.Duration;
import java.util.Map;

/// The result of one send. Expected failures are values; only bugs throw.
public sealed interface Delivery {
    /// The receiver accepted the notification.
    ///
    /// @param receiverData state for the group's next notification, such as the ID of a message to
    ///   update; replicated with the notification log
    /// @param reply a summary of the response for the history, without secrets
    record Delivered(Map<String, String> receiverData, String reply) implements Delivery {
        /// Copies the data.
        public Delivered {
            receiverData = Map.copyOf(receiverData);
        }
    }

    /// A retryable failure.
    ///
    /// @param pause the minimum wait that the receiver asked for, or zero
    /// @param perhapsTaken whether the receiver may have accepted the request
    record TryLater(Duration pause, Reason reason, String cause, boolean perhapsTaken)
            implements Delivery {
        /// A failure where the receiver certainly did not accept the request.
        public TryLater(Duration pause, Reason reason, String cause) {
            this(pause, reason, cause, false);
        }

        /// A copy with another cause.
        public TryLater saying(String other) {
            return new TryLater(pause, reason, other, perhapsTaken);
        }
    }

    /// Trying again cannot help: bad credentials, malformed request, unknown channel.
    record Refused(Reason reason, String cause) implements Delivery {}

    /// The `reason` label of `alertmanager_notifications_failed_total`.
    enum Reason {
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
        /// HTTP 401 or 403.
        AUTH_ERROR("authError"),
        /// HTTP 429.
        RATE_LIMITED("rateLimited"),
        /// A template failed.
        TEMPLATE_ERROR("templateError");

        private final String label;

        Reason(String label) {
            this.label = label;
        }

        /// The metric's label value.
        public String label() {
            return label;
        }
    }
}
