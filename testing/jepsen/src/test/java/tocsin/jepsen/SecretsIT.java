package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import jakarta.ws.rs.GET;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;

/// Configures a secret in every field that takes one, with providers that echo their requests. No
/// response, metric, log line or reload error may contain a secret.
@Tag("long")
@Jvms(1)
class SecretsIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final String ALERT =
      "[{\"labels\":{\"alertname\":\"Leak\"},\"annotations\":{\"summary\":\"s\"}}]";

  /// Configurations with an error next to a secret.
  private static final List<String> WRONG =
      List.of(
          "webhook_configs: [{url: 'ftp://host/planted'}]",
          "webhook_configs: [{url: 'http://[planted'}]",
          "webhook_configs: [{url: 'http://h', url_file: planted}]",
          "webhook_configs: [{url: 'http://h/planted', unknown: planted}]",
          "slack_configs: [{api_url: 'planted'}]",
          "slack_configs: [{api_url: [planted]}]",
          "slack_configs: [{api_url: 'http://h/planted', app_token: planted}]",
          "pagerduty_configs: [{routing_key: {planted: x}}]",
          "pagerduty_configs: [{routing_key: planted, routing_key_file: x}]",
          "telegram_configs: [{bot_token: planted, chat_id: x}]",
          "discord_configs: [{webhook_url: planted}]",
          "webhook_configs: [{url: 'http://h', http_config: {proxy_url:" + " 'x://u:planted@h'}}]",
          "webhook_configs: [{url: 'http://h', http_config: {authorization: {type: basic,"
              + " credentials: planted}}}]",
          "webhook_configs: [{url: 'http://h', http_config: {tls_config: {cert: planted,"
              + " key: planted}}}]",
          "webhook_configs: [{url: 'http://h/planted");

  @TempDir private Path folder;

  private static void echo(HttpExchange exchange) throws IOException {
    try (exchange) {
      String all =
          exchange.getRequestURI()
              + "\n"
              + exchange.getRequestHeaders().entrySet()
              + "\n"
              + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
      byte[] answer = all.getBytes(StandardCharsets.UTF_8);
      exchange.sendResponseHeaders(400, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  private static HttpServer repeating() throws IOException {
    HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 64);
    server.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    server.createContext("/", SecretsIT::echo);
    server.start();
    return server;
  }

  private static String resource(String name) throws IOException {
    try (var in = SecretsIT.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void noSecretIsRevealed() throws Exception {
    HttpServer provider = repeating();
    String address = "127.0.0.1:" + provider.getAddress().getPort();
    Path config = folder.resolve("alertmanager.yml");
    Files.writeString(
        config,
        resource("/beside/secrets.yml")
            .replace("SINK", "http://" + address)
            .replace("ADDRESS", address));
    Path own =
        Files.writeString(folder.resolve("tocsin.yml"), "destinations: {deny: [127.0.0.2/32]}");
    var product = new Product.Tocsin(List.of("--log.level=debug", "--tocsin.config=" + own));
    try (Cluster cluster = Cluster.on(List.of(Host.LOOPBACK), product, folder, config)) {
      Member member = cluster.start().member(0);
      Http.post(member.uri("/api/v2/alerts"), ALERT).required();
      Http.Answer tested = Http.post(member.uri("/api/tocsin/v1/receivers/all/test"), "");
      assertThat(tested.required().json()).hasSizeGreaterThan(25);
      check("the test of a receiver", tested.body());
      Waiting.until("all have failed", TIMEOUT, () -> haveFailed(member));
      List<URI> pages = pages(member);
      assertThat(pages).hasSizeGreaterThan(40);
      for (URI page : pages) {
        check(page.toString(), Http.get(page).body());
      }
      reloads(member, config);
      check("the log", member.daemon().output());
    } finally {
      provider.stop(0);
    }
  }

  private static void reloads(Member member, Path config) throws IOException {
    for (String wrong : WRONG) {
      Files.writeString(config, "route: {receiver: r}\nreceivers:\n- name: r\n  " + wrong);
      Http.Answer refused = Http.post(member.uri("/-/reload"), "");
      assertThat(refused.status()).as(wrong).isEqualTo(500);
      check("the reload of " + wrong, refused.body());
    }
  }

  private static boolean haveFailed(Member member) {
    for (JsonNode each : Http.get(member.uri("/api/tocsin/v1/receivers")).json()) {
      if (!each.has("lastError")) {
        return false;
      }
    }
    return true;
  }

  private static void check(String where, String text) {
    String basic =
        Base64.getEncoder().encodeToString("u:planted-basic".getBytes(StandardCharsets.UTF_8));
    assertThat(text.lines().filter(line -> line.contains("planted") || line.contains(basic)))
        .as(where)
        .isEmpty();
  }

  /// Every `GET` route, with valid parameters.
  private static List<URI> pages(Member member) throws Exception {
    JsonNode alert = Http.get(member.uri("/api/v2/alerts")).json().path(0);
    JsonNode letter = Http.get(member.uri("/api/tocsin/v1/outbox")).json().path(0);
    String fingerprint = alert.path("fingerprint").asText();
    var pages = new ArrayList<URI>();
    String uuid = "00000000-0000-0000-0000-000000000000";
    for (String route : paths()) {
      String path = route.replace("{id: [0-9a-f-]{36}}", uuid);
      String[] choices = path.replaceAll(".*\\{\\w+: *([^}]*)}.*", "$1").split("\\|");
      for (String choice : choices) {
        pages.add(
            member.uri(
                path.replaceAll("\\{\\w+:[^}]*}", choice.strip())
                        .replace("{fingerprint}", fingerprint)
                        .replace("{id}", letter.path("id").asText())
                        .replaceAll("\\{\\w+}", "all")
                    + "?fingerprint="
                    + fingerprint
                    + "&group=%7B%7D%3A%7B%7D&query=up&receiver=all"));
      }
    }
    return pages;
  }

  private static Set<String> paths() throws Exception {
    // Queries are served by Jetty handlers, which have no annotations to find.
    var found = new TreeSet<>(Set.of("/api/v1/query", "/api/v1/query_range"));
    Path target = Path.of(System.getProperty("tocsin.root"), "app/server/target");
    try (Stream<Path> files = Files.walk(target, 2)) {
      for (Path file : files.filter(each -> each.toString().endsWith(".jar")).toList()) {
        try (FileSystem jar = FileSystems.newFileSystem(file)) {
          if (Files.isDirectory(jar.getPath("/tocsin/server"))) {
            collect(jar.getPath("/"), found);
          }
        }
      }
    }
    return found;
  }

  private static void collect(Path root, Set<String> found) throws Exception {
    try (Stream<Path> files = Files.walk(root.resolve("tocsin"))) {
      for (Path file : files.filter(each -> each.toString().endsWith(".class")).toList()) {
        String name = root.relativize(file).toString().replace('/', '.').replace(".class", "");
        Class<?> type = Class.forName(name, false, SecretsIT.class.getClassLoader());
        var base = type.getAnnotation(jakarta.ws.rs.Path.class);
        if (base == null) {
          continue;
        }
        for (Method method : type.getDeclaredMethods()) {
          var below = method.getAnnotation(jakarta.ws.rs.Path.class);
          if (method.isAnnotationPresent(GET.class)) {
            String path = base.value() + (below == null ? "" : "/" + below.value());
            found.add(("/" + path).replaceAll("/+", "/"));
          }
        }
      }
    }
  }
}
