package tocsin.server.wiring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.wiring.TeamClient.encode;
import static tocsin.testkit.Await.eventually;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.airlift.compress.v3.snappy.SnappyJavaDecompressor;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Teams in front of remote storages and Alertmanagers, with and without tenants.
@Tag("long")
class TenantStoragesTest {
  @TempDir Path root;
  private final List<Seen> seen = new CopyOnWriteArrayList<>();
  private final HttpServer mock =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private volatile String refusedTenant = "bank";
  private volatile String series = sample("");

  /// A request that the mock accepted.
  private record Seen(String path, String tenant, String text) {}

  TenantStoragesTest() throws IOException {
    mock.createContext("/", this::respond);
    mock.start();
  }

  @AfterEach
  void stop() {
    mock.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String tenant =
          String.join(",", exchange.getRequestHeaders().getOrDefault("X-Scope-OrgID", List.of()));
      byte[] body = exchange.getRequestBody().readAllBytes();
      if (path.equals("/push") && tenant.equals(refusedTenant)) {
        exchange.sendResponseHeaders(429, -1);
        return;
      }
      boolean packed = path.equals("/push") || path.equals("/read");
      String text =
          packed
              ? unpacked(body)
              : URLDecoder.decode(
                  exchange.getRequestURI().getRawQuery() + "&" + new String(body, UTF_8), UTF_8);
      seen.add(new Seen(path, tenant, text));
      byte[] response =
          packed
              ? SeriesProto.compress(new ProtoOut(8).bytes(1, new byte[0]).toBytes())
              : """
                      {"status":"success","data":{"resultType":"vector","result":[%s]}}\
              """
                  .formatted(series)
                  .getBytes(UTF_8);
      exchange
          .getResponseHeaders()
          .add("Content-Type", packed ? "application/x-protobuf" : "application/json");
      exchange.sendResponseHeaders(200, response.length);
      exchange.getResponseBody().write(response);
    }
  }

  private static String sample(String labels) {
    return "{'metric':{%s},'value':[1,'1']}".formatted(labels).replace('\'', '"');
  }

  private static String unpacked(byte[] body) {
    var snappy = new SnappyJavaDecompressor();
    byte[] plain = new byte[snappy.getUncompressedLength(body, 0)];
    snappy.decompress(body, 0, body.length, plain, 0, plain.length);
    return new String(plain, UTF_8);
  }

  private List<String> texts(String path, String tenant) {
    return seen.stream()
        .filter(each -> each.path().equals(path) && each.tenant().equals(tenant))
        .map(Seen::text)
        .toList();
  }

  private Endpoint start(Installation site, String storage, String rules) throws Exception {
    Files.writeString(root.resolve("web.yml"), TeamClient.WEB_CONFIG);
    for (String team : List.of("shop", "bank")) {
      Files.writeString(
          root.resolve(team + ".yml"),
          "groups: [{name: g, interval: 1s, rules: [%s]}]".formatted(rules));
    }
    Files.writeString(
        root.resolve("tocsin.yml"),
        """
        scopes: {label: team, teams: {shop: {rule_files: [shop.yml]}, bank: {rule_files: [bank.yml]}}}
        storages: [{name: remote, %s}]
        storage: {api: %s, rules: remote}
        evaluation: {query_offset: 0s}
        alerting: {alertmanagers: [{multi_tenant: true, static_configs: [{targets: ['HOST']}]}]}
        """
            .formatted(storage, storage.contains("logsql") ? "local" : "remote")
            .replace("HOST", "127.0.0.1:" + mock.getAddress().getPort()));
    return site.tocsin(
        "data",
        "--tocsin.config=" + root.resolve("tocsin.yml"),
        "--web.config.file=" + root.resolve("web.yml"),
        "--enable-feature=promql-experimental-functions");
  }

  @Test
  void aMultiTenantStorageGetsTheHeaderAndNeitherMatcherNorLabel() throws Throwable {
    String storage =
        "multi_tenant: true, write: {url: 'http://HOST/push'}, query: {urls:"
            + " ['http://HOST'], http_config: {http_headers: {X-Scope-OrgID: {values:"
            + " [infra]}}}}";
    try (var site = new Installation(root)) {
      Endpoint member =
          start(site, storage, "{record: total, expr: sum(load)}, {alert: Up, expr: up}");
      eventually(() ->
          assertThat(texts("/push", "shop"))
              .hasSizeGreaterThan(2)
              .anyMatch(text -> text.contains("total")));
      eventually(() -> assertThat(texts("/api/v2/alerts", "bank")).isNotEmpty());
      assertThat(texts("/api/v1/query", "bank"))
          .anyMatch(text -> text.contains("query=sum(load)&"));

      new TeamClient(member, "both").query("first");
      new TeamClient(member, "admin").query("second");
      new TeamClient(member, "shop").text("/api/v1/labels");
      assertThat(texts("/api/v1/query", "bank|shop")).singleElement().asString().contains("first");
      assertThat(texts("/api/v1/query", "infra")).singleElement().asString().contains("second");
      assertThat(texts("/api/v1/labels", "shop")).hasSize(1);

      site.stop(member);
      refusedTenant = "none";
      start(site, storage, "");
      eventually(() ->
          assertThat(texts("/push", "bank"))
              .as("queued before the restart")
              .anyMatch(text -> text.contains("total")));
      assertThat(seen).noneMatch(each -> each.text().contains("team"));
    }
  }

  @Test
  void remoteReadNamesTheTenantAndRulesSeeWhatTheyRecord() throws Throwable {
    try (var site = new Installation(root)) {
      Endpoint member =
          start(
              site,
              "multi_tenant: true, read: {urls: ['http://HOST/read']}",
              "{record: total, expr: absent(load)}");
      eventually(
          () -> assertThat(new TeamClient(member, "shop").query("total")).containsExactly("=1"));
      assertThat(texts("/read", "shop"))
          .anyMatch(text -> text.contains("load"))
          .noneMatch(text -> text.contains("team"));
      assertThat(texts("/read", "")).isEmpty();
    }
  }

  @Test
  void remoteReadWithoutTenantsGetsTheMatcher() throws Throwable {
    try (var site = new Installation(root)) {
      Endpoint member =
          start(
              site,
              "read: {urls: ['http://HOST/read']}",
              "{record: total, expr: 'absent(load{team=\"other\"})'}");
      var shop = new TeamClient(member, "shop");
      eventually(() -> assertThat(shop.query("total")).containsExactly("shop=1"));
      shop.text("/api/v1/labels");
      assertThat(seen)
          .allMatch(each ->
              each.tenant().isEmpty()
                  && each.text().contains("team")
                  && !each.text().contains("other"));
    }
  }

  @Test
  void anotherStorageGetsTheMatcherInEverySelector() throws Throwable {
    try (var site = new Installation(root)) {
      Endpoint member =
          start(
              site,
              "query: {urls: ['http://HOST']}",
              "{alert: Up, expr: 'up{team=\"other\"}'}, {alert: Info, expr:" + " info(up)}");
      var shop = new TeamClient(member, "shop");
      eventually(
          () -> assertThat(shop.text("/api/v1/rules")).contains("info() cannot be confined"));
      eventually(() ->
          assertThat(texts("/api/v1/query", ""))
              .anyMatch(text -> text.contains("query=up{team=\"bank\"}&")));

      shop.call(
              "POST",
              "/api/v1/query?query=second&extra_filters=third",
              "application/x-www-form-urlencoded",
              "query=first".getBytes(UTF_8))
          .ok();
      shop.text("/api/v1/label/job/values");
      shop.text("/api/v1/series?match%5B%5D=" + encode("up{team='bank'}"));
      shop.text("/graph?g0.tab=1&g0.expr=graphed");
      assertThat(texts("/api/v1/query", ""))
          .anyMatch(text -> text.endsWith("query=first{team=\"shop\"}"))
          .anyMatch(text -> text.contains("graphed{team=\"shop\"}"))
          .noneMatch(text -> text.matches(".*(second|third|other|info).*"));
      assertThat(texts("/api/v1/label/job/values", "")).containsExactly("match[]={team=\"shop\"}&");
      assertThat(texts("/api/v1/series", ""))
          .containsExactly("match[]={__name__=\"up\",team=\"bank\",team=\"shop\"}&");
      assertThat(shop.get("/api/v1/query?query=info(up)").status()).isEqualTo(400);
      assertThat(shop.get("/api/v1/metadata").ok().json().path("data")).isEmpty();
      assertThat(new TeamClient(member, "sender").get("/api/v1/labels").status()).isEqualTo(403);

      seen.clear();
      assertThat(
              shop.text(
                  shop.replay(
                      "'rules':'groups: [{name: g, rules: [{alert: A, expr:" + " replayed}]}]'")))
          .contains("done");
      assertThat(seen)
          .filteredOn(each -> each.text().contains("replayed"))
          .isNotEmpty()
          .allMatch(each -> each.text().contains("team=\"shop\""));
    }
  }

  @Test
  void aTenantKeepsItsOwnLabelWithTheNameOfTheScope() throws Throwable {
    series = sample("'team':'bank'") + "," + sample("'team':'green'");
    try (var site = new Installation(root)) {
      Endpoint member =
          start(
              site,
              "multi_tenant: true, write: {url: 'http://HOST/push'}, query: {urls:"
                  + " ['http://HOST']}",
              "{record: total, expr: load}, {alert: Up, expr: up}");

      eventually(() ->
          assertThat(texts("/push", "shop"))
              .anyMatch(text -> text.matches("(?s).*total.{4}team..green.*")));
      eventually(() ->
          assertThat(
                  new TeamClient(member, "shop")
                      .get("/api/v1/alerts")
                      .ok()
                      .json()
                      .findValuesAsText("exported_team"))
              .containsExactlyInAnyOrder("bank", "green"));
      assertThat(texts("/push", "shop")).noneMatch(text -> text.contains("shop"));
    }
  }

  @Test
  void aTeamsAlertOnLogsHasItsFieldsAndNoVariableOfTheServer() throws Throwable {
    series = sample("'k8s.pod':'cart'");
    try (var site = new Installation(root)) {
      Endpoint member =
          start(
              site,
              "query: {urls: ['http://HOST'], language: logsql}",
              """
              {alert: Panic, expr: panic, annotations: {text: '{{ index $labels "k8s.pod" }} {{ $labels.k8s_pod }} %{PATH}'}}\
              """);

      eventually(() ->
          assertThat(new TeamClient(member, "shop").text("/api/v2/alerts"))
              .contains("cart cart %{PATH}", "/rules?search=Panic")
              .doesNotContain("k8s.pod"));
    }
  }
}
