package tocsin.server.http.security;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.web.Authentication;
import tocsin.config.web.Authentication.BearerToken;
import tocsin.config.web.WebConfig;
import tocsin.server.http.Caller;
import tocsin.server.http.Caller.Method;

/// Authenticates by the `Authorization` header: a password or a bearer token.
final class AuthorizationHeader {
  private static final Logger LOG = LoggerFactory.getLogger(AuthorizationHeader.class);

  private final PasswordCheck passwords;

  /// The names of tokens whose error has been logged.
  private final Set<String> unusable = ConcurrentHashMap.newKeySet();

  AuthorizationHeader(RandomGenerator random) {
    passwords = new PasswordCheck(random);
  }

  /// Returns empty if the credentials are missing or wrong.
  Optional<Access> authenticate(Request request, WebConfig config) {
    String header = request.getHeaders().get(HttpHeader.AUTHORIZATION);
    if (header == null || !header.contains(" ")) {
      return Optional.empty();
    }
    String[] parts = header.split(" ", 2);
    return switch (parts[0].toLowerCase(Locale.ROOT)) {
      case "basic" -> basic(parts[1].strip(), config);
      case "bearer" -> bearer(parts[1].strip(), config.authentication().tokens());
      default -> Optional.empty();
    };
  }

  private Optional<Access> basic(String encoded, WebConfig config) {
    String[] login;
    try {
      login = new String(Base64.getDecoder().decode(encoded), UTF_8).split(":", 2);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
    if (login.length < 2 || config.users().isEmpty()) {
      return Optional.empty();
    }
    var caller = new Caller(login[0], List.of(config.grant(login[0])), Method.PASSWORD);
    return switch (passwords.check(config.users(), login[0], login[1])) {
      case ADMITTED -> Optional.of(new Access.Granted(caller));
      case BUSY -> Optional.of(new Access.Busy());
      case REFUSED -> Optional.empty();
    };
  }

  private Optional<Access> bearer(String presented, List<BearerToken> tokens) {
    byte[] bytes = presented.getBytes(ISO_8859_1);
    return tokens.stream()
        .filter(token -> matches(token, bytes))
        .findFirst()
        .map(token ->
            new Access.Granted(new Caller(token.name(), List.of(token.grant()), Method.TOKEN)));
  }

  private boolean matches(BearerToken token, byte[] presented) {
    try {
      byte[] expected = Authentication.revealStrong(token.token()).getBytes(UTF_8);
      unusable.remove(token.name());
      return MessageDigest.isEqual(presented, expected);
    } catch (IOException e) {
      if (unusable.add(token.name())) {
        LOG.atError()
            .addKeyValue("name", token.name())
            .addKeyValue("err", e.getMessage())
            .log("Bearer token is disabled until it is fixed");
      }
      return false;
    }
  }
}
