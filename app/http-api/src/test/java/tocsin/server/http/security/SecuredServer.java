package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tocsin.config.web.Role;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.Matcher;
import tocsin.server.http.Caller;
import tocsin.server.http.EndedSessions;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.HttpSettings;
import tocsin.server.http.OtherSites;
import tocsin.server.http.OwnNames;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// A server on loopback with a web configuration, whose route `/whoami` names the caller.
public final class SecuredServer implements AutoCloseable {
  static final String EXTERNAL_URL = "https://tocsin.example/alerts";

  private final Network network;
  private final HttpServer server;
  private final HttpClient client = HttpClient.newHttpClient();

  @jakarta.ws.rs.Path("/whoami")
  @Scoped(Scoping.CONFINED)
  public static final class WhoAmI {
    @GET
    public String get() {
      Caller caller = Caller.current();
      return caller.name()
          + " "
          + caller.role().word()
          + RequestScope.current().map(scope -> " " + scope).orElse("");
    }

    @POST
    public String post() {
      return get();
    }
  }

  @jakarta.ws.rs.Path("/samples")
  @Scoped(Scoping.CONFINED)
  public static final class Samples {
    @POST
    @RequiresRole(Role.SENDER)
    public String post() {
      return "stored";
    }
  }

  SecuredServer(Path file, InstantSource clock, Matcher... otherSites) throws Exception {
    network = new Network(rules(clock));
    var metrics = new PrometheusRegistry();
    var environment = new SecurityEnvironment("/alerts", _ -> EXTERNAL_URL, network, new Random(1));
    LiveWebConfig security = LiveWebConfig.open(file, environment, metrics);
    security.use(new SessionsInMemory());
    server =
        HttpServer.start(
            new HttpSettings(
                    List.of(new InetSocketAddress("127.0.0.1", 0)), "/alerts", 8, Duration.ZERO)
                .allowing(
                    new OtherSites(
                        List.of(otherSites),
                        new OwnNames(() -> List.of("mon1.example.org")),
                        clock)),
            security,
            List.of(
                new Errors(List.of()),
                new WhoAmI(),
                new Samples(),
                new tocsin.server.http.MetricsPage(metrics)),
            metrics);
  }

  private static final class SessionsInMemory implements EndedSessions {
    private final Set<String> ended = ConcurrentHashMap.newKeySet();

    @Override
    public boolean contains(String session) {
      return ended.contains(session);
    }

    @Override
    public void add(String session, Instant expiry) {
      ended.add(session);
    }
  }

  /// Sends a request with exactly these header lines, and returns the whole response.
  String raw(String methodAndPath, String... headers) throws IOException {
    try (var socket = new Socket("127.0.0.1", server.addresses().getFirst().getPort())) {
      String head =
          methodAndPath.replace(" ", " /alerts") + " HTTP/1.1\r\n" + String.join("\r\n", headers);
      socket.getOutputStream().write((head + "\r\n\r\n").getBytes(StandardCharsets.UTF_8));
      socket.shutdownOutput();
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /// An environment for configurations without `oidc`.
  public static SecurityEnvironment offline() {
    return new SecurityEnvironment(
        "", _ -> EXTERNAL_URL, Network.neverUsed(rules(InstantSource.system())), new Random(1));
  }

  private static Network.Rules rules(InstantSource clock) {
    return new Network.Rules(Destinations.DEFAULT, Network.Limits.DEFAULT, "test", Map.of(), clock);
  }

  /// Sends a request for a path or an external URL, as a load balancer would forward it.
  HttpResponse<String> send(String method, String target, String... headers) throws Exception {
    int port = server.addresses().getFirst().getPort();
    var request =
        HttpRequest.newBuilder(
                URI.create(
                    "http://127.0.0.1:" + port + "/alerts" + target.replace(EXTERNAL_URL, "")))
            .method(method, HttpRequest.BodyPublishers.noBody());
    if (headers.length > 0) {
      request.headers(headers);
    }
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  /// The caller's name and role, or the text of the error.
  String whoAmI(String... headers) throws Exception {
    return send("GET", "/whoami", headers).body().strip();
  }

  static String location(HttpResponse<String> response) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(302);
    return response.headers().firstValue("Location").orElseThrow();
  }

  /// The `Cookie` header with the last cookie that a response set.
  static String[] cookie(HttpResponse<String> response) {
    return new String[] {
      "Cookie", response.headers().allValues("Set-Cookie").getLast().split(";", 2)[0]
    };
  }

  @Override
  public void close() {
    client.close();
    server.close();
    network.close();
  }
}
