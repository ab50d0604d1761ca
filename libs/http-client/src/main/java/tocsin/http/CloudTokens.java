package tocsin.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/// The bearer tokens of a cloud provider. A token is renewed every few minutes, which also picks up
/// rotated files. While that fails, it is used until it expires.
final class CloudTokens implements RequestSigner.Session {
  private static final Duration RENEWAL = Duration.ofMinutes(4);
  private static final Duration RETRY = Duration.ofSeconds(5);
  private static final int METADATA_TIMEOUT_MILLIS = 10_000;
  private static final int MAX_RESPONSE = 1 << 16;

  private final String provider;
  private final InstantSource clock;
  private final Source source;
  private final ReentrantLock renewing = new ReentrantLock();
  private volatile @Nullable IssuedToken token;
  private Instant nextAttempt = Instant.MIN;
  private volatile String failure = "";

  /// Returns the body of a successful token response.
  @FunctionalInterface
  interface Source {
    String fetch() throws IOException, InterruptedException;
  }

  /// @param provider the key of the configuration, for errors
  CloudTokens(String provider, InstantSource clock, Source source) {
    this.provider = provider;
    this.clock = clock;
    this.source = source;
  }

  @Override
  public Map<String, String> headers(HttpSender.Request request)
      throws IOException, InterruptedException {
    // With a valid token, no request waits for another's renewal.
    if (valid() == null) {
      renewing.lockInterruptibly();
    } else if (!renewing.tryLock()) {
      return bearer();
    }
    try {
      if (!clock.instant().isBefore(nextAttempt) || (failure.isEmpty() && valid() == null)) {
        renew();
      }
      return bearer();
    } finally {
      renewing.unlock();
    }
  }

  private @Nullable IssuedToken valid() {
    IssuedToken known = token;
    return known != null && clock.instant().isBefore(known.until()) ? known : null;
  }

  private Map<String, String> bearer() throws RedactedException {
    IssuedToken known = token;
    if (known == null || (valid() == null && !failure.isEmpty())) {
      throw new RedactedException(provider + ": cannot get a token: " + failure);
    }
    return Map.of("Authorization", "Bearer " + known.token());
  }

  private void renew() throws InterruptedException {
    try {
      token = OAuth2Tokens.read(source.fetch(), clock.instant());
      failure = "";
      nextAttempt = clock.instant().plus(RENEWAL);
    } catch (IOException | IllegalArgumentException e) {
      failure = String.valueOf(e.getMessage());
      nextAttempt = clock.instant().plus(RETRY);
    }
  }

  /// Posts a form to a token endpoint.
  ///
  /// @param secret the value in the form that an error must not repeat
  static String post(HttpSender sender, String url, Map<String, String> form, String secret)
      throws IOException, InterruptedException {
    HttpResponse response = sender.send(OAuth2Tokens.request(URI.create(url), form, Map.of()));
    if (!response.isSuccess()) {
      var hidden =
          new Redaction(List.of(Secret.of(secret), Secret.of(OAuth2Tokens.encoded(secret))));
      throw new RedactedException(
          "status " + response.status() + ": " + hidden.of(response.body().strip()));
    }
    return response.text();
  }

  /// Asks the machine's metadata server. As for AWS, this uses neither a proxy nor the destination
  /// rules: the server is link-local, and only the environment can choose another address.
  static String fromMetadataServer(String url, String header, String value) throws IOException {
    var connection = (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
    connection.setConnectTimeout(METADATA_TIMEOUT_MILLIS);
    connection.setReadTimeout(METADATA_TIMEOUT_MILLIS);
    connection.setInstanceFollowRedirects(false);
    connection.setRequestProperty(header, value);
    try {
      int status = connection.getResponseCode();
      if (status != HttpURLConnection.HTTP_OK) {
        throw new IOException("status " + status + " " + text(connection.getErrorStream()));
      }
      return text(connection.getInputStream());
    } catch (IOException e) {
      throw new RedactedException("the metadata server failed: " + e.getMessage(), e);
    } finally {
      connection.disconnect();
    }
  }

  private static String text(@Nullable InputStream body) throws IOException {
    return body == null
        ? ""
        : new String(body.readNBytes(MAX_RESPONSE), StandardCharsets.UTF_8).strip();
  }
}
