package tocsin.server.member.services;

/// A request would change something that its caller can see, but that is outside the caller's
/// scope.
public final class OutsideScopeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /// @param problem continues "user "ann" has the role editor for namespace="shop", and"
  public OutsideScopeException(String problem) {
    super(problem);
  }
}
