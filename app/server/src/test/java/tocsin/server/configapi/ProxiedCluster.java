package tocsin.server.configapi;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import tocsin.net.FreePort;
import tocsin.server.MainProcess;
import tocsin.server.fixture.TestMember;

/// Members in this JVM behind a proxy that sends each request to the next running one. They have a
/// route prefix, tokens for the tenants `shop` and `bank`, and one webhook receiver.
final class ProxiedCluster implements AutoCloseable {
  private static final String PREFIX = "/alerting";
  private static final Set<String> HOP_HEADERS =
      Set.of(
          "connection", "content-length", "host", "upgrade", "http2-settings", "transfer-encoding");

  private final Path folder;
  private final Launcher launcher;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpServer proxy =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final List<String> web;
  private final List<String> mesh;
  private final NavigableMap<Integer, Runnable> running = new ConcurrentSkipListMap<>();
  private final AtomicInteger turn = new AtomicInteger();
  private final AtomicInteger writes = new AtomicInteger();
  private final List<String> pages = new CopyOnWriteArrayList<>();

  /// Starts a member, and returns what stops it.
  private interface Launcher {
    Runnable start(List<String> flags) throws Exception;
  }

  ProxiedCluster(Path folder, int members) throws Throwable {
    this(folder, members, flags -> TestMember.start(flags)::close);
  }

  /// Members that are processes, so that each has its own heap and its part of the cores.
  static ProxiedCluster ofProcesses(Path folder, int members, String heap) throws Throwable {
    return new ProxiedCluster(
        folder,
        members,
        flags -> {
          Process process =
              new ProcessBuilder(
                      MainProcess.withResources(
                          heap,
                          Math.max(1, Runtime.getRuntime().availableProcessors() / members),
                          flags.toArray(String[]::new)))
                  .redirectErrorStream(true)
                  .redirectOutput(ProcessBuilder.Redirect.appendTo(folder.resolve("log").toFile()))
                  .start();
          return () -> process.destroyForcibly().onExit().join();
        });
  }

  private ProxiedCluster(Path folder, int members, Launcher launcher) throws Throwable {
    this.launcher = launcher;
    this.folder = folder;
    web = Stream.generate(() -> "127.0.0.1:" + FreePort.find()).limit(members).toList();
    mesh = Stream.generate(() -> "127.0.0.1:" + FreePort.find()).limit(members).toList();
    proxy.setExecutor(Executors.newVirtualThreadPerTaskExecutor());
    proxy.createContext(PREFIX, this::forward);
    proxy.createContext("/hook/", this::notified);
    proxy.start();
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        """
        route: {receiver: file, group_by: [alertname], group_wait: 0s, group_interval: 1s}
        receivers: [{name: file, webhook_configs: [{url: '%s'}]}]
        """
            .formatted(hook("file")));
    Files.writeString(
        folder.resolve("rules.yml"), "groups: [{name: from-file, rules: [{record: r, expr: up}]}]");
    Files.writeString(
        folder.resolve("tocsin.yml"),
        "{rule_files: [rules.yml], scopes: {label: tenant, allow: {source_tenants: [shop]},"
            + " teams: {small: {limits: {max_rules: 2}}}}}");
    Files.writeString(
        folder.resolve("web.yml"),
        """
        bearer_tokens:
          root: {token: root-0123456789abcdef, role: admin}
          fake: {token: fake-0123456789abcdef, role: admin, scope: {tenant: [fake]}}
          shop: {token: shop-0123456789abcdef, role: admin, scope: {tenant: [shop]}}
          bank: {token: bank-0123456789abcdef, role: admin, scope: {tenant: [bank]}}
          both: {token: both-0123456789abcdef, role: editor, scope: {tenant: [shop, bank]}}
          reader: {token: reader-0123456789abcdef, role: viewer}
        """);
    try {
      for (int i = 0; i < members; i++) {
        start(i, true);
      }
      awaitSettled();
    } catch (Throwable e) {
      close();
      throw e;
    }
  }

  void start(int member, boolean api) throws Exception {
    var flags =
        new ArrayList<>(
            List.of(
                "--config.file=" + folder.resolve("alertmanager.yml"),
                "--tocsin.config=" + folder.resolve("tocsin.yml"),
                "--web.config.file=" + folder.resolve("web.yml"),
                "--storage.path=" + data(member),
                "--web.route-prefix=" + PREFIX,
                "--web.enable-otlp-receiver",
                "--web.listen-address=" + web.get(member),
                "--cluster.listen-address=" + (mesh.size() == 1 ? "" : mesh.get(member))));
    if (api) {
      flags.add("--web.enable-config-api");
    }
    if (mesh.size() > 1) {
      mesh.forEach(peer -> flags.add("--cluster.peer=" + peer));
    }
    running.put(member, launcher.start(flags));
  }

  void stop(int member) {
    running.remove(member).run();
  }

  Path data(int member) {
    return folder.resolve("data" + member);
  }

  void awaitSettled() throws Throwable {
    for (int member : running.keySet()) {
      eventually(() -> {
        JsonNode cluster = member(member, "root").json("/api/v2/status").path("cluster");
        assertThat(cluster.path("status").asText()).isNotEqualTo("settling");
        assertThat(cluster.path("peers")).hasSize(mesh.size() == 1 ? 0 : running.size());
      });
    }
  }

  String url() {
    return "http://127.0.0.1:" + proxy.getAddress().getPort() + PREFIX;
  }

  /// A client of the proxy with a user's token.
  Client as(String user) {
    return new Client(http, url(), Map.of("Authorization", "Bearer " + user + "-0123456789abcdef"));
  }

  /// A client that bypasses the proxy.
  Client member(int member, String user) {
    return new Client(http, "http://" + web.get(member) + PREFIX, as(user).headers());
  }

  /// The number of requests through the proxy that were not reads.
  int writes() {
    return writes.get();
  }

  String hook(String name) {
    return "http://127.0.0.1:" + proxy.getAddress().getPort() + "/hook/" + name;
  }

  /// The notifications, as `hook alertname`.
  List<String> pages() {
    return List.copyOf(pages);
  }

  private void notified(HttpExchange exchange) throws IOException {
    try (exchange) {
      JsonNode page = new ObjectMapper().readTree(exchange.getRequestBody());
      String hook = exchange.getRequestURI().getPath().substring("/hook/".length());
      page.path("alerts")
          .forEach(alert -> pages.add(hook + " " + alert.at("/labels/alertname").asText()));
      exchange.sendResponseHeaders(200, -1);
    }
  }

  private void forward(HttpExchange exchange) throws IOException {
    try (exchange) {
      List<Integer> members = List.copyOf(running.keySet());
      String member = web.get(members.get(turn.getAndIncrement() % members.size()));
      writes.addAndGet(exchange.getRequestMethod().equals("GET") ? 0 : 1);
      HttpRequest.Builder request =
          HttpRequest.newBuilder(URI.create("http://" + member + exchange.getRequestURI()))
              .method(
                  exchange.getRequestMethod(),
                  HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
      exchange
          .getRequestHeaders()
          .forEach((name, values) -> {
            if (isForwarded(name)) {
              values.forEach(value -> request.header(name, value));
            }
          });
      HttpResponse<byte[]> response =
          http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
      response
          .headers()
          .map()
          .forEach((name, values) -> {
            if (isForwarded(name)) {
              values.forEach(value -> exchange.getResponseHeaders().add(name, value));
            }
          });
      exchange.sendResponseHeaders(
          response.statusCode(), response.body().length == 0 ? -1 : response.body().length);
      exchange.getResponseBody().write(response.body());
    } catch (InterruptedException e) {
      throw new IOException(e);
    }
  }

  private static boolean isForwarded(String header) {
    return !HOP_HEADERS.contains(header.toLowerCase(Locale.ROOT));
  }

  @Override
  public void close() {
    http.close();
    running.values().forEach(Runnable::run);
    proxy.stop(0);
  }
}
