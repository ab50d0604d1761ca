package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.gen.RSAKeyGenerator;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import tocsin.net.FreePort;

/// Debian's Glewlwyd, an OpenID Connect provider, on loopback with a new database.
final class Glewlwyd implements AutoCloseable {
  private static final Path SCHEMA =
      Path.of("/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3");

  private final int port = FreePort.find();
  private final String api = "http://127.0.0.1:" + port + "/api";
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final Process process;

  Glewlwyd(Path folder) throws Exception {
    Path database = folder.resolve("glewlwyd.db");
    Path script =
        Files.writeString(
            folder.resolve("schema.sql"),
            "PRAGMA synchronous=OFF;\n"
                + Files.readString(SCHEMA)
                    .replace("\"picture\":{\"multiple\":false", "\"groups\":{\"multiple\":true"));
    assertThat(
            new ProcessBuilder("sqlite3", database.toString())
                .redirectInput(script.toFile())
                .start()
                .waitFor())
        .isZero();
    Path config =
        Files.writeString(
            folder.resolve("glewlwyd.conf"),
            """
            port=%d
            bind_address="127.0.0.1"
            external_url="http://127.0.0.1:%d"
            login_url="login.html"
            api_prefix="api"
            log_mode="console"
            log_level="DEBUG"
            user_module_path="/usr/lib/glewlwyd/user"
            client_module_path="/usr/lib/glewlwyd/client"
            user_auth_scheme_module_path="/usr/lib/glewlwyd/scheme"
            plugin_module_path="/usr/lib/glewlwyd/plugin"
            database={type="sqlite3"; path="%s"}
            """
                .formatted(port, port, database));
    process =
        new ProcessBuilder("glewlwyd", "--config-file=" + config)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("glewlwyd.log").toFile())
            .start();
  }

  String issuer() {
    return api + "/oidc";
  }

  /// Registers the client `tocsin`, and the user `oncall` in the groups `staff` and `sre`.
  void setUp(String redirectUri) throws Exception {
    awaitStart();
    String[] admin = logIn("admin");
    var keys =
        new JWKSet(new RSAKeyGenerator(2048).keyID("key").algorithm(JWSAlgorithm.RS256).generate());
    call(
        "POST",
        "/mod/plugin/",
        """
        {"module": "oidc", "name": "oidc", "display_name": "oidc", "parameters": {
          "iss": "%s", "jwks-private": %s, "default-kid": "key", "jwks-show": true,
          "access-token-duration": 600, "refresh-token-duration": 600, "code-duration": 600,
          "auth-type-code-enabled": true, "auth-type-id-token-enabled": true,
          "auth-type-token-enabled": false, "auth-type-none-enabled": false,
          "auth-type-password-enabled": false, "auth-type-client-enabled": false,
          "auth-type-refresh-enabled": true, "allow-non-oidc": false,
          "pkce-allowed": true, "pkce-required": true, "email-claim": "mandatory",
          "claims": [
            {"name": "groups", "user-property": "groups", "type": "string", "mandatory": true}]}}
        """
            .formatted(issuer(), new ObjectMapper().writeValueAsString(keys.toString(false))),
        admin);
    call(
        "POST",
        "/client/",
        """
        {"client_id": "tocsin", "confidential": true, "password": "client-secret",
         "redirect_uri": ["%s"], "authorization_type": ["code"], "scope": [],
         "token_endpoint_auth_method": ["client_secret_basic"], "enabled": true}
        """
            .formatted(redirectUri),
        admin);
    call(
        "POST",
        "/user/",
        """
        {"username": "oncall", "password": "password", "email": "oncall@example.org",
         "groups": ["staff", "sre"], "scope": ["openid", "g_profile"], "enabled": true}
        """,
        admin);
  }

  /// Makes the requests of the provider's login and consent pages, and returns the callback URL.
  String authorize(String authorizationUrl) throws Exception {
    String[] user = logIn("oncall");
    call("PUT", "/auth/grant/tocsin", "{\"scope\": \"openid\"}", user);
    return SecuredServer.location(
        call("GET", authorizationUrl.substring(api.length()) + "&g_continue", "", user));
  }

  private String[] logIn(String user) throws Exception {
    return SecuredServer.cookie(
        call(
            "POST",
            "/auth/",
            "{\"username\": \"%s\", \"password\": \"password\"}".formatted(user),
            "Accept",
            "*/*"));
  }

  private void awaitStart() {
    eventually(() -> {
      if (!process.isAlive()) {
        throw new IllegalStateException("glewlwyd has exited");
      }
      new Socket(InetAddress.getLoopbackAddress(), port).close();
    });
  }

  private HttpResponse<String> call(String method, String path, String json, String... headers)
      throws Exception {
    var request =
        HttpRequest.newBuilder(URI.create(api + path))
            .headers(headers)
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(json));
    var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    assertThat(response.statusCode()).as("%s: %s", path, response.body()).isLessThan(400);
    return response;
  }

  @Override
  public void close() {
    client.close();
    process.destroyForcibly().onExit().join();
  }
}
