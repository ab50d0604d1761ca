package tocsin.server.http;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import tocsin.files.FileSnapshot;
import tocsin.yaml.Problems.Problem;

/// TLS and authentication for every route.
public interface WebSecurity {
  /// No TLS and no authentication.
  WebSecurity OPEN = open("");

  /// No TLS and no authentication, for a server that browsers reach at this URL.
  static WebSecurity open(String externalUrl) {
    return new WebSecurity() {
      @Override
      public Optional<SslContextFactory.Server> tls() {
        return Optional.empty();
      }

      @Override
      public boolean http2() {
        return false;
      }

      @Override
      public String externalUrl() {
        return externalUrl;
      }

      @Override
      public boolean requiresAuthentication() {
        return false;
      }

      @Override
      public Handler guard(Handler inner) {
        return inner;
      }
    };
  }

  /// The URL that browsers use; empty if it is unknown.
  String externalUrl();

  /// Whether requests must be authenticated now.
  boolean requiresAuthentication();

  /// Whether only some may use the server now, by a login or by client certificates.
  default boolean restrictsAccess() {
    return requiresAuthentication();
  }

  /// Sets where logouts are recorded. Call it before the server listens.
  default void use(EndedSessions sessions) {}

  /// Reports the label of the roles' scopes, if they have any, now and after each change.
  default void watchScopes(Consumer<String> watcher) {}

  /// What a running member makes of its web configuration.
  ///
  /// @param inForce the file as it was last accepted; empty if a start could not use that
  /// @param errors why the current file is rejected
  /// @param warnings those about the file in force, which have been logged
  record Status(Optional<FileSnapshot> inForce, List<Problem> errors, List<Problem> warnings) {}

  /// Looks for changes, as a request would. Blocks.
  default Status status() {
    return new Status(Optional.empty(), List.of(), List.of());
  }

  /// Also admits requests that have a token for their path.
  default void admit(RouteTokens tokens) {}

  /// Counts a request that was rejected before authentication, if there are such metrics.
  default void countForbidden() {}

  /// The TLS context, or empty for plain HTTP.
  Optional<SslContextFactory.Server> tls();

  /// Whether HTTP/2 is offered. It requires TLS.
  boolean http2();

  /// Wraps a handler with authentication, rate limiting and the configured headers.
  Handler guard(Handler inner);
}
