package tocsin.server.sessions;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.google.common.hash.Hashing;
import com.nimbusds.jose.EncryptionMethod;
import com.nimbusds.jose.JWEAlgorithm;
import com.nimbusds.jose.JWEHeader;
import com.nimbusds.jose.JWEObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.DirectEncrypter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

@Tag("long")
final class ReplicatedSessionsTest {
  private static final String SECRET = "a long session secret";
  private static final String ISSUER = "http://127.0.0.1:1";

  @TempDir private Path root;

  @Test
  void aLogoutHoldsOnEveryMemberAlsoOnOneThatWasDownAndAfterARestart() throws Throwable {
    Path web =
        Files.writeString(
            root.resolve("web.yml"),
            "oidc: {issuer: '%s', client_id: a, session_secret: %s, default_role: viewer}"
                .formatted(ISSUER, SECRET));
    String first = "127.0.0.1:" + FreePort.find();
    String second = "127.0.0.1:" + FreePort.find();
    String[] flags = {
      "--web.config.file=" + web, "--cluster.peer=" + first, "--cluster.peer=" + second
    };
    String early = session();
    String late = session();
    String open = session();
    try (var site = new Installation(root)) {
      Endpoint a = site.tocsin(new Endpoint(FreePort.find()), "a", first, flags);
      Endpoint b = site.tocsin(new Endpoint(FreePort.find()), "b", second, flags);
      eventually(() -> assertThat(send(a, "GET", "/api/v2/status", early).body()).contains(second));
      assertThat(status(b, early)).isEqualTo(200);

      assertThat(send(a, "POST", "/-/logout", early).statusCode()).isEqualTo(200);
      assertThat(status(b, early)).isEqualTo(401);

      site.stop(b);
      assertThat(send(a, "POST", "/-/logout", late).statusCode()).isEqualTo(200);
      site.tocsin(b, "b", second, flags);
      assertThat(status(b, late)).isEqualTo(401);

      site.stop(a);
      site.stop(b);
      site.tocsin(b, "b", second, flags);
      assertThat(status(b, early)).isEqualTo(401);
      assertThat(status(b, open)).isEqualTo(200);
    }
  }

  /// The cookie that a login sets, in this release and in 0.7.0.
  private static String session() throws Exception {
    long now = Instant.now().getEpochSecond();
    String content = "{\"iat\":%d,\"exp\":%d,\"value\":{\"user\":\"ann\",\"groups\":[]}}";
    var cookie =
        new JWEObject(
            new JWEHeader(JWEAlgorithm.DIR, EncryptionMethod.A256GCM),
            new Payload(content.formatted(now, now + 3600)));
    cookie.encrypt(
        new DirectEncrypter(
            Hashing.hmacSha256(SECRET.getBytes(UTF_8))
                .hashString(ISSUER + "\na\ntocsin_session", UTF_8)
                .asBytes()));
    return "tocsin_session=" + cookie.serialize();
  }

  private static int status(Endpoint api, String cookie) throws Exception {
    return send(api, "GET", "/api/v2/alerts", cookie).statusCode();
  }

  private static HttpResponse<String> send(Endpoint api, String method, String path, String cookie)
      throws Exception {
    try (var client = HttpClient.newHttpClient()) {
      return client.send(
          HttpRequest.newBuilder(URI.create(api.url() + path))
              .method(method, HttpRequest.BodyPublishers.noBody())
              .header("Cookie", cookie)
              .build(),
          HttpResponse.BodyHandlers.ofString());
    }
  }
}
