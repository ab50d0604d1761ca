package tocsin.server.configs;

/// A request for stored configuration was refused, and has changed nothing.
public final class ConfigException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// The causes, with their HTTP statuses.
  public enum Kind {
    INVALID(400),
    NO_TENANT(401),
    FORBIDDEN(403),
    NOT_FOUND(404),
    /// The document has changed since the version that the write was based on.
    CONFLICT(409),
    /// A new document has the name of another.
    TAKEN(409),
    /// The same request can succeed later.
    UNAVAILABLE(503);

    private final int status;

    Kind(int status) {
      this.status = status;
    }

    public int status() {
      return status;
    }
  }

  private final Kind kind;

  public ConfigException(Kind kind, String message) {
    super(message);
    this.kind = kind;
  }

  public static ConfigException invalid(String message) {
    return new ConfigException(Kind.INVALID, message);
  }

  public static ConfigException notFound(String message) {
    return new ConfigException(Kind.NOT_FOUND, message);
  }

  public static ConfigException unavailable(String message) {
    return new ConfigException(Kind.UNAVAILABLE, message);
  }

  public Kind kind() {
    return kind;
  }

  /// One line for each error.
  public String reason() {
    return String.valueOf(getMessage());
  }
}
