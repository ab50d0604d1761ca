package tocsin.server.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.openapi.TwoTeams.NAME;
import static tocsin.server.openapi.TwoTeams.encode;
import static tocsin.server.openapi.TwoTeams.field;
import static tocsin.server.openapi.TwoTeams.succeeded;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.integration.AlertReference;
import tocsin.labels.Fingerprint;
import tocsin.server.openapi.TwoTeams.User;

/// What a team can do within its scope. [TeamIsolationTest] covers what it cannot do outside.
@Tag("long")
final class ScopedAccessTest {
  private static final String API = "/api/tocsin/v1";
  private static final String RECURRING = API + "/recurring-silences";

  @AutoClose private static TwoTeams member;
  private static User root;
  private static User a;
  private static User b;

  @BeforeAll
  static void start(@TempDir Path folder) throws Exception {
    member = new TwoTeams(folder);
    root = member.user("root");
    a = member.user("a");
    b = member.user("b");
  }

  private static JsonNode alerts(User user, String name) throws Exception {
    return user.json("/api/v2/alerts?filter=alertname%3D" + name);
  }

  @Test
  void aSenderGetsItsLabelAndKeepsTheValidAlertsOfABatch() throws Exception {
    User sender = member.user("sender");

    var response =
        sender.post(
            "/api/v2/alerts",
            "[{'labels':{'alertname':'Batch','team':'other'}},{'labels':{'alertname':'Batch'}}]");

    assertThat(response.statusCode()).isEqualTo(400);
    assertThat(ExampleMember.json(response).asText())
        .contains("alert 0", "team=\"other\" is outside the scope team=\"beta\"");
    assertThat(alerts(root, "Batch").findValuesAsText("team")).containsExactly("beta");
    assertThat(sender.send("GET", "/api/v2/alerts").statusCode()).isEqualTo(403);
    assertThat(sender.silence("", "c", "a=b").statusCode()).isEqualTo(403);
    assertThat(member.user("a,b").post("/api/v2/alerts", "[{'labels':{'a':'b'}}]").body())
        .contains("the label team is required");
  }

  @Test
  void aSilenceMutesOnlyItsTeamAndCannotBeWidened() throws Exception {
    a.fire("Same", "'x':'y'");
    b.fire("Same", "'x':'y'");

    String id = field("silenceID", b.silence("", "c", "alertname=Same"));

    assertThat(
            root.json("/api/v2/alerts?silenced=false&filter=alertname%3DSame")
                .findValuesAsText("team"))
        .containsExactly(NAME);
    String edited = field("silenceID", b.silence(id, "d", "x=y"));
    assertThat(root.json("/api/v2/silence/" + edited).findValuesAsText("value"))
        .containsExactly("y", "beta");
    assertThat(a.silence(edited, "e", "x=y").statusCode()).isEqualTo(404);
    assertThat(b.silence("", "c", "team=" + NAME).body()).contains("select nothing in the scope");
    assertThat(b.silence("", "c", "instance=").body()).contains("must not match the empty string");
    succeeded(b.send("DELETE", "/api/v2/silence/" + edited));
  }

  @Test
  void aWiderSilenceIsReadOnlyAndVisibleOnlyToTeamsThatItMutes() throws Exception {
    b.fire("Wide", "'x':'z'");
    String id = field("silenceID", root.silence("", "maintenance", "alertname=Wide"));

    assertThat(b.get("/api/v2/silences")).contains(id);
    assertThat(a.get("/api/v2/silences")).doesNotContain(id);
    assertThat(b.send("DELETE", "/api/v2/silence/" + id).statusCode()).isEqualTo(403);
    assertThat(b.silence(id, "mine", "alertname=Wide").statusCode()).isEqualTo(403);
    assertThat(b.submit("/silences/" + id + "/extend", "by=1h").statusCode()).isEqualTo(403);
    assertThat(b.get("/silences/" + id))
        .contains("read-only")
        .doesNotContain(id + "/expire", id + "/edit");
    assertThat(b.get("/silences")).contains(id).doesNotContain(id + "/expire", id + "/edit");
    assertThat(root.get("/silences/" + id)).contains(id + "/expire", id + "/edit");
  }

  @Test
  void teamsCanUseTheSameNameForRecurringSilences() throws Exception {
    String body =
        "{'name':'backup','matchers':['job=db'],'comment':'%s','replace':true,'timeIntervals':[{'weekdays':['monday']}]}";

    assertThat(field("name", a.post(RECURRING, body.formatted("of a"))))
        .isEqualTo(NAME + ".backup");
    assertThat(field("name", b.post(RECURRING, body.formatted("first")))).isEqualTo("beta.backup");
    succeeded(b.post(RECURRING, body.formatted("second")));

    assertThat(root.json(RECURRING).findValuesAsText("comment")).containsExactly("of a", "second");
    assertThat(b.json(RECURRING).at("/0/matchers/1").asText()).isEqualTo("team=\"beta\"");
    succeeded(b.send("DELETE", RECURRING + "/backup"));
    assertThat(root.json(RECURRING).findValuesAsText("comment")).containsExactly("of a");
  }

  @Test
  void anAlertThatIsInhibitedFromOutsideIsSuppressedWithoutNamingTheSource() throws Throwable {
    String source = root.fire("Source", "'inhibits':'yes'");
    String target = b.fire("Target", "'inhibited':'yes'");

    eventually(() ->
        assertThat(alerts(root, "Target").at("/0/status/inhibitedBy/0").asText())
            .isEqualTo(source));
    assertThat(alerts(b, "Target").at("/0/status/state").asText()).isEqualTo("suppressed");
    assertThat(alerts(b, "Target").at("/0/status/inhibitedBy")).isEmpty();

    eventually(() -> assertThat(b.get("/alerts/" + target)).contains("state inhibited"));
    root.post(
        "/api/v2/alerts",
        "[{'labels':{'alertname':'Source','inhibits':'yes'},'endsAt':'%s'}]"
            .formatted(Instant.now()));
    String own = b.fire("OwnSource", "'inhibits':'yes'");
    eventually(() ->
        assertThat(alerts(b, "Target").at("/0/status/inhibitedBy/0").asText()).isEqualTo(own));
  }

  @Test
  void aTeamSeesTheRoutesAndReceiversThatItsAlertsCanReach() throws Throwable {
    b.fire("Central", "'central':'yes'");
    b.fire("Shared", "'central':'yes','shared':'yes'");

    assertThat(b.json("/api/v2/receivers").valueStream().map(each -> each.path("name").asText()))
        .containsExactlyInAnyOrder("default", "shared", "beta-central", "beta/b-routes/hook");
    assertThat(b.json(API + "/receivers").findValuesAsText("receiver"))
        .containsExactlyInAnyOrder("beta-central", "beta/b-routes/hook");
    eventually(() ->
        assertThat(root.json(API + "/outbox").findValuesAsText("receiver"))
            .contains("shared", "beta-central"));
    assertThat(b.json(API + "/outbox").findValuesAsText("receiver"))
        .contains("beta-central")
        .doesNotContain("shared");
    succeeded(b.send("POST", API + "/receivers/test?name=" + encode("beta/b-routes/hook")));
    assertThat(b.send("POST", API + "/receivers/beta-central/test").statusCode()).isEqualTo(403);
    assertThat(b.get("/receiver?name=beta-central")).doesNotContain("Send a test message");
    assertThat(b.get("/receivers"))
        .contains("receiver?name=beta-central", "<b>shared</b>")
        .doesNotContain("receiver?name=shared");
    assertThat(b.json("/api/v2/status").at("/config/original").asText())
        .startsWith("route:")
        .contains("beta-central", "beta/b-routes/", "webhook_configs")
        .doesNotContain("127.0.0.1");
  }

  @Test
  void aNotebookBelongsToTheScopeInWhichItWasSaved() throws Exception {
    String own = "/notebooks/00000000-0000-0000-0000-00000000000b";
    succeeded(b.submit(own, "title=OfBeta"));
    succeeded(root.submit("/notebooks/00000000-0000-0000-0000-00000000000c", "title=OfNobody"));
    String version = root.get(own).replaceFirst("(?s).*name=\"version\" value=\"(\\w*).*", "$1");

    succeeded(root.submit(own, "title=OfBetaEdited&version=" + version));

    assertThat(b.get("/notebooks")).contains("OfBetaEdited").doesNotContain("OfNobody");
    assertThat(member.user("a,b").get(own)).contains("OfBetaEdited");
    assertThat(root.get("/notebooks")).contains("OfBetaEdited", "OfNobody");
  }

  @Test
  void aMailLinkActsWithinTheScopeOfTheUserWhateverTeamIsPicked() throws Throwable {
    var both =
        new AlertReference.Listed(
            Set.of(
                Fingerprint.parse(a.fire("Mail", "'n':'1'")),
                Fingerprint.parse(b.fire("Mail", "'n':'2'"))),
            Long.MAX_VALUE);
    String link = "?alerts=" + both.encode();
    User mixed = member.user("staff,b", picking(NAME));

    assertThat(root.get("/actions/silence" + link)).contains("Silence 2 alerts");
    assertThat(mixed.get("/actions/silence" + link))
        .contains("Silence 1 alert", "data-role=\"admin\"");
    assertThat(mixed.submit("/actions/acknowledge" + link, "duration=1h").statusCode())
        .isEqualTo(303);
    assertThat(mixed.submit("/actions/silence" + link, "duration=1h&comment=c").statusCode())
        .isEqualTo(303);
    assertThat(
            root.json("/api/v2/alerts?silenced=false&filter=alertname%3DMail")
                .findValuesAsText("team"))
        .containsExactly(NAME);
    assertThat(a.get(API + "/acks")).doesNotContain("Mail");
    assertThat(root.get(API + "/acks")).containsOnlyOnce("\"Mail\"");
    succeeded(
        root.submit(
            "/actions/silence?alerts="
                + new AlertReference.Listed(
                        Set.of(Fingerprint.parse(a.fire("Link", "'n':'3'"))), Long.MAX_VALUE)
                    .encode(),
            "duration=1h&comment=byLink"));
    assertThat(a.json("/api/v2/silences?filter=team%3D" + NAME).findValuesAsText("comment"))
        .contains("byLink");
  }

  private static String[] picking(String team) {
    return new String[] {
      "Cookie", "tocsin_team=team." + HexFormat.of().formatHex(team.getBytes(UTF_8))
    };
  }

  @Test
  void aPickedTeamNarrowsPagesButNeitherTheApiNorPagesForEveryone() throws Throwable {
    a.fire("PickA", "'x':'1'");
    b.fire("PickB", "'x':'1'");
    root.fire("PickC", "'team':'unlisted'");
    eventually(() ->
        assertThat(root.get("/"))
            .contains("PickA", "PickB", "All teams", ">beta</option>", ">unlisted</option>"));

    var chosen =
        root.submit("/scope", "section=Silences&team=" + picking("beta")[1].split("=", 2)[1]);
    User picked =
        member.user(
            "root",
            "Cookie",
            chosen.headers().firstValue("Set-Cookie").orElseThrow().split(";", 2)[0]);

    assertThat(chosen.headers().firstValue("Location")).contains("./silences");
    eventually(() ->
        assertThat(picked.get("/")).contains("PickB", " selected>beta<").doesNotContain("PickA"));
    assertThat(picked.get("/api/v2/alerts")).contains("PickA");
    assertThat(picked.get("/cluster")).contains(" selected>beta<");
    assertThat(root.submit("/scope", "team=x%0D%0Ay").statusCode()).isEqualTo(422);
  }

  @Test
  void aLinkShowsTheSameWhicheverTeamIsPicked() throws Throwable {
    String alert = a.fire("LinkedA", "'x':'1'");
    User picked = member.user("root", picking("beta"));
    String team = picking(NAME)[1].split("=", 2)[1];

    eventually(() -> assertThat(picked.get("/?scope=" + team)).contains("LinkedA"));
    assertThat(picked.get("/query?scope=" + team)).contains("name=\"scope\" value=\"" + team);
    assertThat(picked.get("/rule-groups/edit?tenant=" + NAME)).contains("data-scope=\"" + team);
    eventually(() -> assertThat(picked.get("/?scope=all")).contains("LinkedA"));
    assertThat(picked.get("/alerts/" + alert + "?scope=all")).contains("LinkedA");
    assertThat(picked.send("GET", "/alerts/" + alert).headers().firstValue("Location"))
        .contains("../scope?alert=" + alert);
    assertThat(picked.send("GET", "/scope?alert=" + alert).headers().allValues("Set-Cookie"))
        .anyMatch(cookie -> cookie.startsWith("tocsin_team=all;"));

    assertThat(b.get("/?scope=" + team)).doesNotContain("LinkedA");
    assertThat(b.get("/?scope=all")).doesNotContain("LinkedA");
    assertThat(b.send("GET", "/alerts/" + alert + "?scope=all").statusCode()).isEqualTo(404);
  }

  @Test
  void theConsoleOpensOnTheUsersOwnTeamAndOffersOnlyWhatTheyMayDo() throws Throwable {
    a.fire("OwnA", "'x':'1'");
    String own = b.fire("OwnB", "'x':'1'");
    User elsewhere = member.user("staff,b", picking(NAME));

    eventually(() ->
        assertThat(member.user("staff,b").get("/"))
            .contains("OwnB", "data-role=\"admin\"")
            .doesNotContain("OwnA"));
    eventually(() -> assertThat(elsewhere.get("/")).contains("OwnA", "data-role=\"viewer\""));
    assertThat(elsewhere.submit("/silences/new", "filter=a%3Db&duration=1h&comment=c").statusCode())
        .isEqualTo(403);
    eventually(() ->
        assertThat(member.user("b", picking(NAME)).get("/"))
            .contains("OwnB", "team=&quot;beta&quot;")
            .doesNotContain(NAME, "id=\"team\"", "./cluster", "./metrics"));
    assertThat(member.user("a,b").get("/")).contains("All my teams").doesNotContain("unlisted");
    succeeded(b.submit("/alerts/" + own + "/acknowledgement", "duration=1h"));
    assertThat(b.get(API + "/acks")).contains(own);
  }
}
