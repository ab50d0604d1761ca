package tocsin.storage.head;

/// A series was rejected because its labels are invalid or a limit is reached.
public final class RefusedSeriesException extends Exception {
    private static final long serialVersionUID = 1L;

    /// Creates an exception with a message for the client.
    public RefusedSeriesException(String message) {
        // A flood throws one for each series, so it has no stack trace.
        super(message, null, false, false);
    }
}
