package tocsin.notify;

import tocsin.nflog.LogKey;
import tocsin.receipt.internal.FollowUp;

import java.util.Optional;

/// One integration of a receiver.
///
/// @param name the type, as in metrics and the notification log: `webhook`
/// @param index its position among the receiver's integrations of that type
/// @param closesIncidents whether it opens incidents, which must be closed even if their alerts are
///   muted
/// @param settings a hash of its configuration. Pauses apply only while it is unchanged
public record Integration(
        String name,
        int index,
        boolean sendResolved,
        boolean closesIncidents,
        int settings,
        Notifier notifier) {
    /// An integration that does not open incidents.
    public Integration(String name, int index, boolean sendResolved, Notifier notifier) {
        this(name, index, sendResolved, false, 0, notifier);
    }

    /// Its notification log key for a group and receiver.
    public LogKey key(String group, String receiver) {
        return new LogKey(group, receiver, name, index);
    }

    /// Whether it gets the resolution of a notified alert that has been muted since.
    public boolean resolvesWhenMuted() {
        return closesIncidents || (sendResolved && notifier.resolvesWhenMuted());
    }

    /// A copy that gets the same notifications, and passes them to a substitute that has one
    /// target.
    public Integration sendingTo(Notifier substitute) {
        return new Integration(
                name,
                index,
                sendResolved,
                closesIncidents,
                settings,
                new Substitute(substitute, notifier.resolvesWhenMuted()));
    }

    private record Substitute(Notifier to, boolean resolvesWhenMuted) implements Notifier {
        @Override
        public Delivery send(Notification notification) throws InterruptedException {
            return to.send(notification);
        }

        @Override
        public boolean recordsOnly() {
            return to.recordsOnly();
        }
    }

    /// Empty unless the provider reports the outcome of a request later.
    Optional<FollowUp> followUp() {
        return notifier.unwrap(FollowUp.class);
    }
}
