package tocsin.server.http;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Tokens that each permit one path, and nothing else.

@FunctionalInterface
public interface RouteTokens {
  /// Permits nothing.
  RouteTokens NONE = (_, _, _) -> Optional.empty();

  /// The caller that a token stands for in this request.
  ///
  /// @param path decoded, below the route prefix
  /// @param presented what the request has that may be a token
  Optional<Caller> authenticate(String method, String path, Supplier<List<String>> presented);

  /// Whether a path has a token, and a request presents only others. This decides where there is no
  /// login, so that a client with a mistyped or revoked token learns of it.
  default boolean refuses(String method, String path, Supplier<List<String>> presented) {
    return false;
  }
}
