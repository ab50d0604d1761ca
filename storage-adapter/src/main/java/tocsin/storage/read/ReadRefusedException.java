package tocsin.storage.read;

/// A remote-read request was rejected because of a client error.
public final class ReadRefusedException extends Exception {
  private static final long serialVersionUID = 1L;

  /// Creates an exception with a message for the client.
  public ReadRefusedException(String message) {
    super(message);
  }
}
