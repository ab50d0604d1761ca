package tocsin.integration;

import tocsin.http.Answers;
import tocsin.notify.Delivery;
import tocsin.notify.Delivery.Delivered;
import tocsin.notify.Delivery.Reason;
import tocsin.notify.Delivery.Refused;
import tocsin.notify.Delivery.TryLater;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;

import java.io.IOException;

/// Runs a delivery attempt and converts its exceptions into results.
public record HttpNotifier(Wording wording, Attempt attempt) implements Notifier {
    private static final int MAX_CAUSE = 2_500;

    /// One delivery attempt.
    @FunctionalInterface
    public interface Attempt {
        /// Sends the notification. Blocks.
        ///
        /// @throws IOException if the provider cannot be reached or a secret file cannot be read
        Delivery tell(Notification notification, Words words)
                throws WordingException, IOException, InterruptedException;
    }

    @Override
    public Delivery send(Notification notification) throws InterruptedException {
        return run(attempt, notification, wording.about(notification));
    }

    static Delivery run(Attempt attempt, Notification notification, Words words)
            throws InterruptedException {
        try {
            return truncated(attempt.tell(notification, words));
        } catch (WordingException e) {
            return new Refused(Reason.TEMPLATE_ERROR, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return Answers.trouble(e);
        }
    }

    /// Truncates the error, which can contain a proxy's whole error page.
    private static Delivery truncated(Delivery delivery) {
        return switch (delivery) {
            case Delivered delivered -> delivered;
            case TryLater later -> later.saying(truncated(later.cause()));
            case Refused(Reason reason, String cause) -> new Refused(reason, truncated(cause));
        };
    }

    private static String truncated(String cause) {
        return cause.length() <= MAX_CAUSE ? cause : cause.substring(0, MAX_CAUSE) + "…";
    }
}
