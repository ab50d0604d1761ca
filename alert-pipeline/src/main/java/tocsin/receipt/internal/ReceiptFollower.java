package tocsin.receipt.internal;

import tocsin.alert.Alert;

import java.util.function.Predicate;

/// Follows up the requests that providers have accepted. `Notifications.unwrap` returns it.
@FunctionalInterface
public interface ReceiptFollower {
    /// Stores the receipts of requests from now on, and follows them up.
    void follow(Replies replies, Predicate<Alert> silenced);
}
