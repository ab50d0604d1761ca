package tocsin.durable;

/// A write cannot be made durable, because the disk is full or failing. It may be retried later.
public final class NotDurableException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// Creates an exception with the disk's error.
  public NotDurableException(String cause) {
    super("the write cannot be made durable: " + cause);
  }
}
