package tocsin.server.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.output.Json;
import tocsin.server.kubernetes.ObjectDirectory;
import tocsin.server.kubernetes.ObjectDirectory.Rejected;
import tocsin.server.kubernetes.ObjectDirectory.Snapshot;
import tocsin.server.kubernetes.ObjectDirectory.Verdict;
import tocsin.server.kubernetes.ObjectDocument;

class SyncTest {
  private static final String ALL = ObjectKind.ROUTES.path("");
  private static final String SHOP = ObjectKind.ROUTES.path("shop");
  private static final String BANK = ObjectKind.ROUTES.path("bank");

  /// A body, or the number of a status. Any other path is not found.
  private final Map<String, String> responses = new ConcurrentHashMap<>();

  private final List<String> requests = new CopyOnWriteArrayList<>();
  private final Map<String, String> events = new ConcurrentHashMap<>();
  private HttpServer api;

  @TempDir Path folder;

  @BeforeEach
  void start() throws IOException {
    api = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    api.createContext("/", this::respond);
    api.start();
    responses.putAll(Map.of(ALL, list("shop", "bank"), SHOP, list("shop"), BANK, list("bank")));
    setSecret("shop", "http://shop/one");
    setSecret("bank", "http://bank/one");
  }

  @AfterEach
  void stop() {
    api.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    requests.add(exchange.getRequestURI().toString());
    String response = responses.getOrDefault(exchange.getRequestURI().getPath(), "404");
    if (exchange.getRequestMethod().equals("POST")) {
      var event = Json.MAPPER.readTree(exchange.getRequestBody());
      String name = event.at("/metadata/name").asText();
      response = events.putIfAbsent(name, event.toString()) == null ? "201" : "409";
    }
    exchange.sendResponseHeaders(response.length() == 3 ? Integer.parseInt(response) : 200, 0);
    exchange.getResponseBody().write(response.getBytes(StandardCharsets.UTF_8));
    exchange.close();
  }

  private static String list(String... namespaces) {
    String object =
        """
        {"metadata": {"namespace": "%s", "name": "team", "uid": "u1", "generation": 1},
         "spec": {"receivers": [{"name": "a", "webhookConfigs": [{"urlSecret": {"name": "s", "key": "url"}}]}]}}
        """;
    return Stream.of(namespaces)
        .map(object::formatted)
        .collect(Collectors.joining(",", "{\"items\": [", "]}"));
  }

  private static String secret(String namespace) {
    return "/api/v1/namespaces/" + namespace + "/secrets/s";
  }

  private void setSecret(String namespace, String url) {
    String encoded = Base64.getEncoder().encodeToString(url.getBytes(StandardCharsets.UTF_8));
    responses.put(secret(namespace), "{\"data\": {\"url\": \"" + encoded + "\"}}");
  }

  private CommandRun run(String... flags) {
    return CommandRun.of(
        Stream.concat(
                Stream.of(
                    "kubernetes",
                    "sync",
                    "--kubernetes.url=http://127.0.0.1:" + api.getAddress().getPort(),
                    "--routes.directory=" + folder),
                Stream.of(flags))
            .toArray(String[]::new));
  }

  private Snapshot sync(String... flags) throws IOException {
    CommandRun run = run(flags);
    assertThat(run.out() + run.err()).doesNotContain("http://shop", "http://bank");
    return new ObjectDirectory(folder).snapshot().orElseThrow();
  }

  private static String texts(Snapshot snapshot) {
    return snapshot.documents().stream().map(ObjectDocument::text).collect(Collectors.joining());
  }

  @Test
  void followsSecretsAndDeletions() throws IOException {
    assertThat(texts(sync("--routes.selector=a=b"))).contains("shop/one", "bank/one");
    assertThat(requests.getFirst()).contains("labelSelector=a%3Db");
    setSecret("shop", "http://shop/two");
    responses.put(ALL, list("shop"));
    assertThat(texts(sync())).contains("shop/two").doesNotContain("shop/one", "bank");
    assertThat(Files.getPosixFilePermissions(folder.resolve("objects.json")))
        .allMatch(permission -> permission.name().startsWith("OWNER"));
  }

  @Test
  void aMissingOrForbiddenSecretIsOnlyItsObjectsError() throws IOException {
    for (String status : List.of("404", "403")) {
      responses.put(secret("shop"), status);
      Snapshot snapshot = sync();
      assertThat(snapshot.errors()).isEmpty();
      assertThat(texts(snapshot)).contains("bank/one");
      assertThat(snapshot.documents().getLast().error()).contains("urlSecret: the Secret");
      assertThat(run().status()).isOne();
    }
  }

  @Test
  void anOddObjectHoldsUpNoOther() throws IOException {
    String deep = "{\"routes\": [".repeat(4000) + "]}".repeat(4000);
    String wide = "{\"" + "k".repeat(100_000) + "\": [" + "1,".repeat(100_000) + "1]}";
    for (String route : List.of(deep, wide)) {
      responses.put(
          ALL,
          list("shop", "bank")
              .replaceFirst("\"receivers", "\"route\": " + route + ", \"receivers"));
      Snapshot snapshot = sync();
      assertThat(texts(snapshot)).contains("bank/one");
      assertThat(snapshot.documents().getLast().error()).contains("nested too deeply");
    }
  }

  @Test
  void anOutageKeepsTheDocumentsAndIsReported() throws IOException {
    List<ObjectDocument> before = sync().documents();
    for (String path : List.of(secret("shop"), ALL)) {
      responses.put(path, "503");
      Snapshot snapshot = sync();
      assertThat(snapshot.documents()).isEqualTo(before);
      assertThat(snapshot.errors()).singleElement().asString().contains("status 503");
      assertThat(snapshot.incomplete()).isFalse();
    }
  }

  @Test
  void theServerWaitsForAnOutageButNotForAMissingCrd() throws IOException {
    responses.put(ALL, "503");
    assertThat(sync().incomplete()).isTrue();
    responses.remove(ALL);
    Snapshot snapshot = sync();
    assertThat(snapshot.incomplete()).isFalse();
    assertThat(snapshot.errors()).singleElement().asString().contains("CRD is not installed");
  }

  @Test
  void aForbiddenNamespaceHoldsUpNoOther() throws IOException {
    String[] flags = {"--routes.namespace=bank", "--routes.namespace=shop"};
    sync(flags);
    responses.put(BANK, "403");
    setSecret("shop", "http://shop/two");
    Snapshot snapshot = sync(flags);
    assertThat(texts(snapshot)).contains("bank/one", "shop/two");
    assertThat(snapshot.errors()).singleElement().asString().contains("in bank: status 403");
  }

  @Test
  void secretsOfUnselectedNamespacesAreNotRead() throws IOException {
    responses.put("/api/v1/namespaces", "{\"items\": [{\"metadata\": {\"name\": \"shop\"}}]}");
    String flag = "--routes.namespace-selector=team";
    assertThat(sync(flag).documents()).hasToString("[AlertmanagerConfig/shop/team]");
    assertThat(requests).doesNotContain(secret("bank"));
    responses.put("/api/v1/namespaces", "403");
    assertThat(sync(flag).documents()).hasSize(1);
  }

  @Test
  void theBaseObjectIsReadOnceWhateverIsSelected() throws IOException {
    assertThat(sync("--own-namespace=shop", "--base-object=team").documents())
        .map(each -> each.kind().name())
        .containsExactly("ROUTES", "ALERTMANAGER");
    assertThat(sync("--own-namespace=shop", "--base-object=team", "--routes.base-only").documents())
        .hasToString("[AlertmanagerConfig/shop/team]");
  }

  @Test
  void aNewPodGetsTheLastAcceptedVersionWithTodaysSecret(@TempDir Path disk) throws IOException {
    String flag = "--routes.last-valid-directory=" + disk;
    responses.put(ALL, list("shop"));
    var first = sync(flag).documents().getFirst().object();
    new ObjectDirectory(folder).write(new Verdict(List.of(first), List.of()));
    assertThat(sync(flag).lastValid()).isEmpty();
    assertThat(disk.toFile().listFiles())
        .singleElement()
        .satisfies(file -> assertThat(file).content().doesNotContain("shop/one"));

    Files.delete(folder.resolve("objects.json"));
    Files.delete(folder.resolve("verdict.json"));
    String broken = list("shop").replace("\"s\"", "\"typo\"").replace(": 1}", ": 2}");
    responses.put(ALL, broken);
    setSecret("shop", "http://shop/two");
    assertThat(sync(flag).lastValid())
        .singleElement()
        .matches(old -> old.text().contains("shop/two"));

    responses.put(ALL, broken.replace("u1", "recreated"));
    assertThat(sync(flag).lastValid()).isEmpty();
    responses.put(ALL, list());
    sync(flag);
    assertThat(disk).isEmptyDirectory();
  }

  @Test
  void allMembersTogetherRecordOneEventForEachReason() throws IOException {
    var object = sync().documents().getLast().object();
    var directory = new ObjectDirectory(folder);
    directory.write(new Verdict(List.of(), List.of(new Rejected(object, "spec: wrong", true))));
    sync();
    directory.write(new Verdict(List.of(), List.of(new Rejected(object, "spec: wrong", false))));
    assertThat(run().err()).isEmpty();
    assertThat(events.values())
        .singleElement()
        .asString()
        .contains("InvalidConfiguration", "Warning", "in force: spec: wrong", "u1");
    assertThat(requests).contains("/api/v1/namespaces/shop/events");
    directory.write(new Verdict(List.of(), List.of(new Rejected(object, "another", true))));
    sync();
    assertThat(events).hasSize(2);
  }
}
