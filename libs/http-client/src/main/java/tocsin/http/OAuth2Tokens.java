package tocsin.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.http.HttpSettings.Authorization;
import tocsin.http.OAuth2Settings.Grant;

/// Fetches OAuth 2 tokens and caches each until shortly before it expires, or until the file with
/// its credentials changes. Concurrent requests may each fetch one, except with a refresh token.
public final class OAuth2Tokens {
  private static final JsonFactory JSON = new JsonFactory();
  private static final Duration MARGIN = Duration.ofSeconds(10);
  private static final Duration MAX_LIFETIME = Duration.ofDays(30);
  static final String JWT = "urn:ietf:params:oauth:grant-type:jwt-bearer";

  private final OAuth2Settings settings;
  private final Network network;
  private final Optional<RefreshToken> refreshToken;
  private final HttpSender sender;
  private final AtomicReference<@Nullable Cached> cached = new AtomicReference<>();
  private final AtomicReference<AuthStyle> authStyle = new AtomicReference<>(AuthStyle.IN_HEADER);

  /// @param credentials the version of the file with the secret or key that obtained the token
  private record Cached(IssuedToken token, String credentials) {}

  /// Where the client secret is sent. Servers differ, so the other style is tried after a failure.
  private enum AuthStyle {
    IN_HEADER,
    IN_BODY
  }

  OAuth2Tokens(OAuth2Settings settings, Optional<RefreshToken> refreshToken, Network network) {
    this.refreshToken = refreshToken;
    this.settings = settings;
    this.network = network;
    this.sender =
        new HttpSender(
            new HttpSettings(
                new Authorization.None(), settings.tls(), true, true, settings.proxy(), Map.of()),
            network);
  }

  /// Returns a valid token, fetching one if necessary.
  public String token() throws IOException, InterruptedException {
    return (refreshToken.isPresent() ? refreshToken.get().use(this::validToken) : validToken(""))
        .token();
  }

  private IssuedToken validToken(String refresh) throws IOException, InterruptedException {
    Instant now = network.rules().clock().instant();
    String credentials = credentialsVersion();
    Cached found = cached.get();
    if (found != null
        && found.credentials().equals(credentials)
        && now.isBefore(found.token().until())) {
      return found.token();
    }
    HttpResponse response = requestToken(now, refresh);
    if (!response.isSuccess()) {
      throw new RedactedException(
          "oauth2: cannot fetch token: "
              + response.status()
              + " "
              + redact(response.body().strip(), refresh));
    }
    IssuedToken fresh = read(response.text(), now);
    cached.set(new Cached(new IssuedToken(fresh.token(), fresh.until(), ""), credentials));
    return fresh;
  }

  private String credentialsVersion() {
    Secret secret =
        switch (settings.grant()) {
          case Grant.ClientCredentials client -> client.secret();
          case Grant.SignedAssertion assertion -> assertion.key();
        };
    return secret.file().map(FileVersion::of).orElse("");
  }

  /// An error response may repeat the request.
  private String redact(String body, String refresh) throws IOException {
    String client =
        settings.grant() instanceof Grant.ClientCredentials(Secret secret) ? secret.reveal() : "";
    return new Redaction(
            Stream.of(client, encoded(client), refresh, encoded(refresh)).map(Secret::of).toList())
        .of(body);
  }

  /// Discards the cached token after a receiver rejected it.
  public void forget() {
    cached.set(null);
  }

  private HttpResponse requestToken(Instant now, String refresh)
      throws IOException, InterruptedException {
    return switch (settings.grant()) {
      case Grant.ClientCredentials(Secret secret) -> {
        AuthStyle first = authStyle.get();
        HttpResponse response = withSecret(secret, first, refresh);
        if (hasToken(response) || response.status() == 429) {
          yield response;
        }
        AuthStyle other = first == AuthStyle.IN_HEADER ? AuthStyle.IN_BODY : AuthStyle.IN_HEADER;
        HttpResponse second = withSecret(secret, other, refresh);
        if (hasToken(second)) {
          authStyle.set(other);
          yield second;
        }
        yield response;
      }
      case Grant.SignedAssertion assertion -> {
        Map<String, String> form = new TreeMap<>(settings.parameters());
        form.put("grant_type", JWT);
        form.put("assertion", Assertions.signed(assertion, settings, now));
        yield post(form, Map.of());
      }
    };
  }

  private HttpResponse withSecret(Secret secret, AuthStyle style, String refresh)
      throws IOException, InterruptedException {
    Map<String, String> form = new TreeMap<>(settings.parameters());
    if (refreshToken.isPresent()) {
      form.put("grant_type", "refresh_token");
      form.put("refresh_token", refresh);
    }
    form.putIfAbsent("grant_type", "client_credentials");
    if (!settings.scopes().isEmpty()) {
      form.put("scope", String.join(" ", settings.scopes()));
    }
    return switch (style) {
      case IN_HEADER ->
          post(
              form,
              Map.of(
                  "Authorization",
                  HttpSender.basic(encoded(settings.clientId()) + ":" + encoded(secret.reveal()))));
      case IN_BODY -> {
        form.put("client_id", settings.clientId());
        String value = secret.reveal();
        if (!value.isEmpty()) {
          form.put("client_secret", value);
        }
        yield post(form, Map.of());
      }
    };
  }

  private HttpResponse post(Map<String, String> form, Map<String, String> headers)
      throws IOException, InterruptedException {
    return sender.send(request(settings.tokenUrl(), form, headers));
  }

  static HttpSender.Request request(
      URI url, Map<String, String> form, Map<String, String> headers) {
    String body =
        form.entrySet().stream()
            .map(each -> encoded(each.getKey()) + "=" + encoded(each.getValue()))
            .collect(Collectors.joining("&"));
    Map<String, String> all = new HashMap<>(headers);
    all.put("Content-Type", "application/x-www-form-urlencoded");
    return new HttpSender.Request(
        "POST", url, body.getBytes(StandardCharsets.UTF_8), all, Duration.ZERO);
  }

  static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /// Some servers report a failure with status 200.
  private static boolean hasToken(HttpResponse response) throws IOException {
    return response.isSuccess() && !tokenOf(fields(response.text())).isEmpty();
  }

  private static String tokenOf(Map<String, String> fields) {
    String token = fields.getOrDefault("access_token", "");
    return token.isEmpty() ? fields.getOrDefault("id_token", "") : token;
  }

  static IssuedToken read(String body, Instant now) throws IOException {
    Map<String, String> fields = fields(body);
    String token = tokenOf(fields);
    if (token.isEmpty()) {
      String error = fields.getOrDefault("error", "");
      throw new RedactedException(
          "oauth2: server response missing access_token" + (error.isEmpty() ? "" : ": " + error));
    }
    String expiresIn = fields.getOrDefault("expires_in", "").strip();
    long seconds = expiresIn.matches("\\d+(\\.\\d+)?") ? (long) Double.parseDouble(expiresIn) : 0;
    Duration lifetime =
        seconds == 0 || seconds > MAX_LIFETIME.toSeconds()
            ? MAX_LIFETIME
            : Duration.ofSeconds(seconds);
    return new IssuedToken(
        token, now.plus(lifetime).minus(MARGIN), fields.getOrDefault("refresh_token", ""));
  }

  /// Parses a JSON or form-encoded response. Servers often send the wrong content type.
  private static Map<String, String> fields(String body) throws RedactedException {
    String text = body.strip();
    try {
      return text.startsWith("{") ? jsonFields(text) : formFields(text);
    } catch (IOException | IllegalArgumentException _) {
      // The parser's message could quote the token.
      throw new RedactedException("oauth2: the token response is neither JSON nor a form");
    }
  }

  static Map<String, String> jsonFields(String text) throws IOException {
    Map<String, String> fields = new HashMap<>();
    try (JsonParser json = JSON.createParser(text)) {
      json.nextToken();
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        String name = json.currentName();
        json.nextToken();
        fields.put(name, json.getValueAsString(""));
        json.skipChildren();
      }
    }
    return fields;
  }

  private static Map<String, String> formFields(String text) {
    Map<String, String> fields = new HashMap<>();
    for (String pair : text.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      if (parts.length == 2) {
        fields.putIfAbsent(parts[0], URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
      }
    }
    return fields;
  }
}
