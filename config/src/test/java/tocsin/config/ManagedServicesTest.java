package tocsin.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Storages;
import tocsin.http.Destinations;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Network;
import tocsin.http.RequestSigner;
import tocsin.yaml.Problems;

/// Reads `sigv4`, `azuread` and `google_iam`, and sends requests to one mock that is the storage,
/// the token endpoint and the metadata server.
class ManagedServicesTest {
  @TempDir Path folder;
  private final Problems problems = new Problems();
  private final Map<String, String> environment = new HashMap<>();
  private final List<Seen> tokenRequests = new CopyOnWriteArrayList<>();
  private volatile Headers stored;
  private volatile Instant now = Instant.parse("2015-08-30T12:36:00Z");
  private volatile boolean refusing;
  private HttpServer server;
  private Network network;
  private String base;

  /// @param text the decoded target and body
  private record Seen(String text, Headers headers) {}

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          String target = exchange.getRequestURI().toString();
          String text =
              URLDecoder.decode(
                  target + " " + new String(exchange.getRequestBody().readAllBytes(), UTF_8),
                  UTF_8);
          if (target.startsWith("/api")) {
            stored = exchange.getRequestHeaders();
          } else {
            tokenRequests.add(new Seen(text, exchange.getRequestHeaders()));
          }
          String body =
              refusing
                  ? "rejected " + text
                  : "{\"access_token\": \"t%d\", \"expires_in\": \"3600\"}"
                      .formatted(tokenRequests.size());
          exchange.sendResponseHeaders(refusing ? 401 : 200, 0);
          exchange.getResponseBody().write(body.getBytes(UTF_8));
          exchange.close();
        });
    server.start();
    String host = "127.0.0.1:" + server.getAddress().getPort();
    base = "http://" + host;
    environment.putAll(
        Map.of(
            "AZURE_AUTHORITY_HOST",
            base + "/",
            "AZURE_POD_IDENTITY_AUTHORITY_HOST",
            base,
            "GCE_METADATA_HOST",
            host,
            "AWS_EC2_METADATA_DISABLED",
            "true",
            "HOME",
            folder.toString()));
  }

  @AfterEach
  void stop() {
    server.stop(0);
    if (network != null) {
      network.close();
    }
  }

  private Storages.Storage read(String section) {
    String text =
        "storages: [{name: s, query: {urls: ['http://q'], %s}, write: {url: 'http://w', %s}}]"
            .formatted(section, section);
    return Settings.read(folder.resolve("tocsin.yml"), text, problems).storages().all().getFirst();
  }

  private HttpSettings settings(String section, boolean writes) {
    Storages.Storage storage = read(section);
    assertThat(problems.report()).isEmpty();
    assertThat(read(section)).as("a reload changes nothing").isEqualTo(storage);
    assertThat(storage.toString()).doesNotContain("hunter2");
    network =
        new Network(
            new Network.Rules(
                Destinations.DEFAULT,
                new Network.Limits(Duration.ofSeconds(10), Duration.ofSeconds(30), 1 << 20),
                "test",
                environment,
                () -> now));
    return writes
        ? storage.write().orElseThrow().http()
        : ((Storages.Source.Query) storage.source()).http();
  }

  private HttpSender sender(String section, boolean writes) {
    HttpSettings settings = settings(section, writes);
    return new HttpSender(settings, network);
  }

  private String authorization(HttpSender sender) throws Exception {
    sender.query(
        HttpSender.Request.json(
            URI.create(base + "/api/v1/query?a=b"), "{}".getBytes(UTF_8), Duration.ZERO));
    return stored.getFirst("Authorization");
  }

  /// The case `post-x-www-form-urlencoded` of AWS's published test suite.
  @Test
  void aSignatureIsThePublishedOne() throws Exception {
    var signed =
        (HttpSettings.Authorization.Signed)
            settings(
                    "sigv4: {region: us-east-1, service_name: service,"
                        + " access_key: AKIDEXAMPLE, secret_key:"
                        + " wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY}",
                    false)
                .authorization();
    RequestSigner.Session session =
        signed.signer().open(new HttpSender(HttpSettings.DEFAULT, network), network.rules());
    var request =
        new HttpSender.Request(
            "POST",
            URI.create("https://example.amazonaws.com/"),
            "Param1=value1".getBytes(UTF_8),
            Map.of("Content-Type", "application/x-www-form-urlencoded", "Content-Length", "13"),
            Duration.ZERO);

    assertThat(session.headers(request).get("Authorization"))
        .endsWith("=d3875051da38690788ef43de4db0d8f280229d82040bfac253562e56c3f20e0b");
  }

  @Test
  void awsCredentialsComeFromTheEnvironment() throws Exception {
    environment.putAll(
        Map.of(
            "AWS_ACCESS_KEY_ID",
            "id",
            "AWS_SECRET_ACCESS_KEY",
            "key",
            "AWS_SESSION_TOKEN",
            "session",
            "AWS_REGION",
            "eu-west-1"));

    assertThat(authorization(sender("sigv4: {}", true)))
        .startsWith("AWS4-HMAC-SHA256 Credential=id/20150830/eu-west-1/aps/aws4_request");
    assertThat(stored.get("X-Amz-Security-Token")).containsExactly("session");
    assertThat(stored.get("Content-Type")).containsExactly("application/json");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          azuread: {oauth: {tenant_id: t, client_id: c, client_secret: hunter2}}          | true  | /t/oauth2/v2.0/token client_id=c&client_secret=hunter2&grant_type=client_credentials&scope=https://monitor.azure.com//.default
          azuread: {workload_identity: {tenant_id: t, client_id: c, token_file_path: k8s}} | false | client_assertion=projected&client_assertion_type=
          azuread: {cloud: AzureChina, managed_identity: {client_id: c}}                  | false | 2018-02-01&resource=https://prometheus.monitor.azure.cn&client_id=c
          azuread: {scope: 'api://own/.default', sdk: {}}                                 | true  | /metadata/identity/oauth2/token?api-version=2018-02-01&resource=api://own
          google_iam: {}                                                                  | false | /default/token?scopes=https://www.googleapis.com/auth/monitoring.read
          """)
  void aTokenIsFetchedOnce(String section, boolean writes, String request) throws Exception {
    Files.writeString(folder.resolve("k8s"), "projected\n");
    HttpSender sender = sender(section, writes);

    assertThat(List.of(authorization(sender), authorization(sender))).containsOnly("Bearer t1");
    assertThat(tokenRequests)
        .singleElement()
        .satisfies(seen -> assertThat(seen.text()).contains(request));
  }

  @Test
  void appServiceNamesItsOwnEndpoint() throws Exception {
    environment.putAll(Map.of("IDENTITY_ENDPOINT", base + "/msi", "IDENTITY_HEADER", "proof"));

    assertThat(authorization(sender("azuread: {managed_identity: {}}", true)))
        .isEqualTo("Bearer t1");
    assertThat(tokenRequests.getFirst().text()).startsWith("/msi?api-version=2019-08-01");
    assertThat(tokenRequests.getFirst().headers().getFirst("X-Identity-Header")).isEqualTo("proof");
  }

  @Test
  void aServiceAccountSignsItsAssertion() throws Exception {
    KeyPair pair = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    Files.writeString(
        folder.resolve("key.json"),
        """
        {"type": "service_account", "client_email": "a@b", "token_uri": "%s/token",
         "private_key": "-----BEGIN PRIVATE KEY-----\\n%s\\n-----END PRIVATE KEY-----\\n"}
        """
            .formatted(base, Base64.getEncoder().encodeToString(pair.getPrivate().getEncoded())));

    assertThat(authorization(sender("google_iam: {credentials_file: key.json}", true)))
        .isEqualTo("Bearer t1");

    String[] jwt =
        tokenRequests.getFirst().text().replaceAll(".*[ &]assertion=|&.*", "").split("\\.", -1);
    assertThat(new String(Base64.getUrlDecoder().decode(jwt[1]), UTF_8))
        .contains("\"iss\":\"a@b\"", "monitoring.write");
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initVerify(pair.getPublic());
    signature.update((jwt[0] + "." + jwt[1]).getBytes(UTF_8));
    assertThat(signature.verify(Base64.getUrlDecoder().decode(jwt[2]))).isTrue();
  }

  @Test
  void aTokenIsUsedUntilItExpiresWhileItsRenewalFails() throws Exception {
    HttpSender sender =
        sender("azuread: {oauth: {tenant_id: t, client_id: c, client_secret: hunter2}}", false);
    authorization(sender);
    now = now.plusSeconds(300);
    assertThat(authorization(sender)).isEqualTo("Bearer t2");

    refusing = true;
    now = now.plusSeconds(300);
    assertThat(authorization(sender)).isEqualTo("Bearer t2");
    now = now.plusSeconds(3600);
    assertThatThrownBy(() -> authorization(sender))
        .hasMessageStartingWith("azuread: cannot get a token: status 401: rejected")
        .hasMessageNotContaining("hunter2");

    refusing = false;
    now = now.plusSeconds(5);
    assertThat(authorization(sender)).startsWith("Bearer t").isNotEqualTo("Bearer t2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          sigv4: {}, google_iam: {}                                     | at most one of
          sigv4: {}, http_config: {authorization: {credentials: x}}     | at most one of
          sigv4: {access_key: a}                                        | Access key and Secret Key
          azuread: {}                                                   | exactly one of managed_identity
          azuread: {cloud: Moon, sdk: {}}                               | expected AzurePublic
          azuread: {oauth: {client_id: c}}                              | expected "tenant_id"
          google_iam: {credential_file: x}                              | credential_file
          """)
  void mistakesAreNamed(String section, String error) {
    read(section);
    assertThat(problems.report()).contains(error);
  }
}
