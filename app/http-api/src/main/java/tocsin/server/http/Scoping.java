package tocsin.server.http;

/// How a route treats a caller who has a scope.
public enum Scoping {
  /// It reads and changes only what is in [RequestScope#current].
  CONFINED,
  /// It has nothing that belongs to a team, so it is the same for everyone.
  SHARED,
  /// It concerns the whole installation, and responds with 403.
  REFUSED
}
