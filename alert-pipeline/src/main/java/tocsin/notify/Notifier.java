package tocsin.notify;

/// One integration of a receiver: a way to reach people. Implementations live in `notifiers`.
public interface Notifier {
    /// Tells somebody. Blocks, on a virtual thread of its own, as long as its own time-outs let it.
    /// Expected failures are answers; nothing is thrown but bugs.
    Delivery send(Notification notification) throws InterruptedException;

    /// Whether the target depends on the notification, as with a templated URL. Each target is then
    /// rate limited separately, and groups are never combined in a digest.
    default boolean hasTemplatedTarget() {
        return false;
    }

    /// Identifies the target of a notification if [#hasTemplatedTarget]. Only a hash of the result
    /// is kept. Must not block or throw.
    default String target(Notification notification) {
        return "";
    }
}
