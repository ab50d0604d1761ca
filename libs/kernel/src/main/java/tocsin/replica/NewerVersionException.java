package tocsin.replica;

/// An encoded value has a version or type that only a later release can decode. Unlike other
/// decoding errors it does not indicate corruption, so a stored value must not be discarded.
public final class NewerVersionException extends IllegalArgumentException {
  private static final long serialVersionUID = 1L;

  /// For a numbered property, such as `"version"` or `"record type"`.
  public NewerVersionException(String property, long found, long supported) {
    this(property + " " + found + " is newer than the newest known, " + supported);
  }

  /// With a message that says what was found.
  public NewerVersionException(String message) {
    super(message);
  }
}
