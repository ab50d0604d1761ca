package tocsin.server.configapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.configapi.Client.expect;
import static tocsin.server.configapi.Client.path;
import static tocsin.testkit.Await.eventually;

import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The console's editor, on a whole member.
@Tag("long")
class RuleEditorTest {
  private static final String EDIT = "/rule-groups/edit";
  private static final String TEXT =
      """
      # Ask <ann> first.
      name: g
      rules:
        - alert: Always
          expr: >
            vector(1)
            > 0
          for: 1m # not sooner
      """;

  private static ProxiedCluster cluster;
  private static Client shop;

  @BeforeAll
  static void start(@TempDir Path folder) throws Throwable {
    cluster = new ProxiedCluster(folder, 1);
    shop = cluster.as("shop");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  /// Posts the fields of a page's form, with some of them changed.
  private static HttpResponse<String> press(
      Client user, String query, String page, String... changes) throws Exception {
    var fields = new LinkedHashMap<String, String>();
    Pattern.compile("type=\"hidden\" name=\"(\\w+)\" value=\"(.*?)\"")
        .matcher(page)
        .results()
        .forEach(field -> fields.put(field.group(1), field.group(2)));
    for (int i = 0; i < changes.length; i += 2) {
      fields.put(changes[i], changes[i + 1].replace("\n", "\r\n"));
    }
    return user.with("Content-Type", "application/x-www-form-urlencoded")
        .with("Sec-Fetch-Site", "same-origin")
        .post(
            EDIT + query,
            fields.entrySet().stream()
                .map(field -> field.getKey() + "=" + URLEncoder.encode(field.getValue(), UTF_8))
                .collect(Collectors.joining("&")));
  }

  private static String open(String namespace) throws Exception {
    return expect(200, shop.get(EDIT + "?group=g&namespace=" + namespace));
  }

  private static String create(String namespace) throws Exception {
    expect(
        303,
        press(
            shop,
            "",
            expect(200, shop.get(EDIT)),
            "do",
            "save",
            "namespace",
            namespace,
            "text",
            TEXT));
    return open(namespace);
  }

  @Test
  void anAdminComparesAndRestoresUploadedRoutes() throws Exception {
    String upload = "alertmanager_config: '{route: {receiver: %1$s}, receivers: [{name: %1$s}]}'";
    // The bank's routes, because the shop's decide what the other tests' replays notify.
    Client bank = cluster.as("bank");
    Client form =
        bank.with("Content-Type", "application/x-www-form-urlencoded")
            .with("Sec-Fetch-Site", "same-origin");
    expect(201, bank.post("/mimir/api/v1/alerts", upload.formatted("first")));
    expect(201, bank.post("/mimir/api/v1/alerts", upload.formatted("<second>")));
    assertThat(expect(200, bank.get("/rule-groups"))).contains("uploaded-config?tenant");
    String page = expect(200, bank.get("/uploaded-config"));
    assertThat(page).contains("-{route: {receiver: first}", "+{route: {receiver: &lt;second&gt;}");
    String rollback =
        Pattern.compile("name=\"(base|version)\" value=\"(\\w+)\"")
            .matcher(page)
            .results()
            .map(field -> field.group(1) + "=" + field.group(2))
            .collect(Collectors.joining("&"));

    expect(303, form.post("/uploaded-config", rollback));

    assertThat(expect(200, bank.get("/mimir/api/v1/alerts"))).contains("first");
    assertThat(expect(409, form.post("/uploaded-config", rollback)))
        .contains("Nothing was restored");
    expect(403, bank.get("/uploaded-config?tenant=shop"));
  }

  @Test
  void aConcurrentEditKeepsTheDraftAndShowsTheOtherChange() throws Exception {
    String page = create("conflict");
    assertThat(page).contains("# Ask &lt;ann&gt; first.").doesNotContain("<ann>");
    expect(202, cluster.as("both").of("shop").post(path("conflict"), TEXT.replace("1m", "2m")));

    String refused =
        expect(409, press(shop, "", page, "do", "save", "text", TEXT.replace("1m", "3m")));

    assertThat(refused)
        .containsPattern(
            "(?s)id=\"theirs\".*by both.*\\+    for: 2m.*<textarea id=\"text\".*for:" + " 3m");
    assertThat(shop.yaml(path("conflict")).findValuesAsText("for")).containsExactly("2m");
    expect(409, press(shop, "", page, "do", "delete"));
    expect(
        409,
        press(
            shop,
            "",
            expect(200, shop.get(EDIT)),
            "do",
            "save",
            "namespace",
            "conflict",
            "text",
            TEXT));
    expect(303, press(shop, "", refused, "do", "save", "text", TEXT.replace("1m", "3m")));
    assertThat(shop.yaml(path("conflict")).findValuesAsText("for")).containsExactly("3m");
  }

  @Test
  void aReplayEvaluatesTheGroupsThatReadTheDraft() throws Throwable {
    String records = "{name: g, rules: [{record: 'room:level', expr: 'vector(1)'}]}";
    expect(202, shop.post(path("records"), records));
    expect(
        202,
        shop.post(path("readers"), "{name: g, rules: [{alert: RoomHot, expr: 'room:level > 5'}]}"));

    eventually(
        () -> assertThat(expect(200, shop.get("/api/v1/rules"))).contains("RoomHot", "room:level"));
    String page =
        expect(
            200,
            press(
                shop,
                "",
                open("records"),
                "do",
                "replay",
                "last",
                "1h",
                "text",
                records.replace("(1)", "(9)")));

    String link = page.replaceFirst("(?s).*(/rules/replay/[0-9a-f-]{36}).*", "$1");
    eventually(() ->
        assertThat(expect(200, shop.get(link)))
            .contains("the group g", "Replayed 2 rules")
            .doesNotContain("No change:"));
  }

  @Test
  void aReplayComparesTheDraftWithTheStoredGroupAndSavesNothing() throws Throwable {
    String never = TEXT.replace("Always", "Replayed").replace("> 0", "> missing_metric");
    expect(202, shop.post(path("replay"), never));

    String page =
        expect(
            200,
            press(
                shop,
                "",
                open("replay"),
                "do",
                "replay",
                "last",
                "5h",
                "text",
                never.replace("missing_metric", "0")));

    String link = page.replaceFirst("(?s).*(/rules/replay/[0-9a-f-]{36}).*", "$1");
    eventually(() ->
        assertThat(expect(200, shop.get(link)))
            .containsPattern("This change would have sent \\d+ notifications? instead of"));
    expect(404, cluster.as("bank").get(link));
    assertThat(expect(200, press(shop, "", page, "do", "check", "text", never)))
        .containsPattern("<b>Replayed</b>, line 4: .*missing_metric");
    assertThat(shop.get(path("replay")).body()).contains("missing_metric");
  }

  @Test
  void anExpressionFromTheQueryEditorKeepsTheComments() throws Exception {
    String page = create("expression");
    String[] edit = {
      "do", "expression", "rule", "0 Always", "expression", "up{a=`b: c`}\n== 0", "text", TEXT
    };

    assertThat(expect(200, press(shop, "", page, edit)))
        .contains(
            """
            first.
            name: g
            rules:
              - alert: Always
                expr: |-
                  up{a=&#96;b: c&#96;}
                  == 0
                for: 1m # not sooner
            </textarea>\
            """);
    edit[7] = "{name: g, rules: [{alert: Always, expr: up, for: 5m}]}";
    assertThat(expect(200, press(shop, "", page, edit)))
        .contains("      == 0\n    for: 5m\n</textarea>");
    edit[3] = "0 Renamed";
    assertThat(expect(400, press(shop, "", page, edit)))
        .contains("Choose a rule", "== 0</textarea>");
  }

  @Test
  void aMistakeKeepsTheDraftAndADeletionCanBeRolledBack() throws Exception {
    String page = create("undo");
    assertThat(expect(400, press(shop, "", page, "do", "save", "text", TEXT.replace("1m", "soon"))))
        .contains("api://shop/undo:8", "for: soon");
    assertThat(expect(400, press(shop, "", page, "do", "save", "text", "name: h")))
        .contains("cannot change");
    expect(400, press(shop, "", page, "do", "replay", "text", TEXT, "last", "ages"));
    expect(403, press(cluster.as("bank"), "", page, "do", "delete"));

    expect(303, press(shop, "", page, "do", "delete"));
    assertThat(expect(200, shop.get("/rule-groups?search=UNDO")))
        .contains(">deleted<")
        .doesNotContain("conflict");
    String deleted = open("undo");
    expect(
        303,
        press(
            shop,
            deleted.replaceFirst("(?s).*(\\?version=\\w+).*", "$1"),
            deleted,
            "do",
            "rollback"));
    expect(200, shop.get(path("undo", "g")));
  }

  @Test
  void theEditorIsLinkedOnlyWhileTheApiIsEnabled() throws Throwable {
    assertThat(expect(200, shop.get("/rules"))).contains("Rule editor", "rule-groups\">Editor");
    cluster.stop(0);
    try {
      cluster.start(0, false);
      assertThat(expect(200, cluster.member(0, "root").get("/rules")))
          .doesNotContain("rule-groups");
      expect(404, cluster.member(0, "root").get("/rule-groups"));
      cluster.stop(0);
    } finally {
      cluster.start(0, true);
      cluster.awaitSettled();
    }
  }
}
