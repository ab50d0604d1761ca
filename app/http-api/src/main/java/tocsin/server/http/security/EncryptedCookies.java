package tocsin.server.http.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.hash.Hashing;
import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectDecrypter;
import com.nimbusds.jose.crypto.DirectEncrypter;
import java.io.IOException;
import java.net.URI;
import java.text.ParseException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import org.eclipse.jetty.http.HttpCookie;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import tocsin.config.web.Authentication;
import tocsin.config.web.Authentication.Oidc;

/// Keeps login state in the browser, encrypted and authenticated with the session secret. Any
/// member with the same secret can read it, so a load balancer needs no sticky sessions.
final class EncryptedCookies {
  /// Browsers silently drop cookies above 4,096 bytes, including the name.
  private static final int MAX_LENGTH = 4_000;

  private static final ObjectMapper JSON = new ObjectMapper();

  private final Oidc config;
  private final URI externalUrl;
  private final InstantSource clock;

  EncryptedCookies(Oidc config, URI externalUrl, InstantSource clock) {
    this.config = config;
    this.externalUrl = externalUrl;
    this.clock = clock;
  }

  /// A cookie's name, and its path below the external URL.
  record CookieId(String name, String path) {}

  /// An authentic cookie.
  ///
  /// @param id its random initialization vector. Unlike its text, which has several valid
  ///   spellings, that cannot be changed without the secret
  record Cookie<T>(String id, Instant expiry, T value) {}

  void write(Response response, CookieId key, Record value, Duration lifetime)
      throws LoginException {
    long now = clock.instant().getEpochSecond();
    ObjectNode content =
        JSON.createObjectNode().put("iat", now).put("exp", now + lifetime.toSeconds());
    content.set("value", JSON.valueToTree(value));
    var encrypted =
        new JWEObject(
            new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM),
            new Payload(content.toString()));
    try {
      encrypted.encrypt(new DirectEncrypter(encryptionKey(key)));
    } catch (IOException | JOSEException e) {
      throw new LoginException(500, "the session secret cannot be used", e);
    }
    String text = encrypted.serialize();
    if (text.length() > MAX_LENGTH) {
      throw new LoginException(500, "the user's name and groups do not fit into a cookie");
    }
    set(response, key, text, lifetime);
  }

  /// Returns the cookies of a name that are authentic and have not expired.
  ///
  /// @param lifetime also ends a cookie that was written with a longer one
  <T extends Record> List<Cookie<T>> read(
      Request request, CookieId key, Class<T> type, Duration lifetime) {
    return Request.getCookies(request).stream()
        .filter(cookie -> cookie.getName().equals(key.name()))
        .map(HttpCookie::getValue)
        .filter(text -> text.length() <= MAX_LENGTH)
        .flatMap(text -> decrypt(key, text, type, lifetime).stream())
        .toList();
  }

  void remove(Response response, CookieId key) {
    set(response, key, "", Duration.ZERO);
  }

  private <T> Optional<Cookie<T>> decrypt(
      CookieId key, String text, Class<T> type, Duration lifetime) {
    try {
      JWEObject encrypted = JWEObject.parse(text);
      encrypted.decrypt(new DirectDecrypter(encryptionKey(key)));
      JsonNode content = JSON.readTree(encrypted.getPayload().toString());
      if (!isValid(content, lifetime)) {
        return Optional.empty();
      }
      return Optional.of(
          new Cookie<>(
              HexFormat.of().formatHex(encrypted.getIV().decode()),
              Instant.ofEpochSecond(content.path("exp").asLong()),
              JSON.treeToValue(content.path("value"), type)));
    } catch (IOException | JOSEException | ParseException | RuntimeException _) {
      // The parser reports some malformed headers with unchecked exceptions.
      return Optional.empty();
    }
  }

  /// A lifetime that has been shortened also applies to the cookies issued before.
  private boolean isValid(JsonNode content, Duration lifetime) {
    long now = clock.instant().getEpochSecond();
    return now < content.path("exp").asLong()
        && now - content.path("iat").asLong() < lifetime.toSeconds();
  }

  /// Differs for each cookie name, provider and client, so a value is valid only where it was
  /// issued.
  private byte[] encryptionKey(CookieId key) throws IOException {
    byte[] secret = Authentication.revealStrong(config.sessionSecret()).getBytes(UTF_8);
    String purpose = String.join("\n", config.issuer(), config.clientId(), key.name());
    return Hashing.hmacSha256(secret).hashString(purpose, UTF_8).asBytes();
  }

  private void set(Response response, CookieId key, String value, Duration lifetime) {
    String path = externalUrl.getRawPath() + key.path();
    Response.addCookie(
        response,
        HttpCookie.build(key.name(), value)
            .path(path.isEmpty() ? "/" : path)
            .maxAge(lifetime.toSeconds())
            .httpOnly(true)
            .secure(externalUrl.getScheme().equals("https"))
            .sameSite(HttpCookie.SameSite.LAX)
            .build());
  }
}
