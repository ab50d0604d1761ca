package tocsin.oncall;

/// A secret that permits one route.
public interface Token {
  /// Whether a client has presented it. This may read a file.
  boolean matches(String presented);

  /// Whether any text would match now. This may read a file.
  boolean isUsable();
}
