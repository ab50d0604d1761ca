package tocsin.server.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.RuleSpec;
import tocsin.server.api.alertmanager.ClusterStatus;
import tocsin.server.api.tocsin.PeerProgress;
import tocsin.server.fixture.OutboxScenario;
import tocsin.server.fixture.VirtualMember;
import tocsin.server.ui.status.ClusterOverview;
import tocsin.server.ui.status.StatusPages;
import tocsin.silence.Silence;

class PagesTest {
  private static final Instant NOW = VirtualMember.NOW;

  private final Site site = new Site();
  private final VirtualMember member = site.member;

  @BeforeEach
  void start() throws Exception {
    site.start();
  }

  @AfterEach
  void stop() {
    site.close();
  }

  private HttpResponse<String> get(String path, String... headers) throws Exception {
    return site.get(path, headers);
  }

  private HttpResponse<String> post(String path, String form, String... headers) throws Exception {
    return site.post(path, form, headers);
  }

  private void fires(String... labels) {
    fires(Labels.of(labels), Labels.EMPTY);
  }

  private void fires(Labels labels, Labels annotations) {
    member.fire(
        new Alert(
            labels,
            annotations,
            NOW.minusSeconds(7200),
            NOW.plusSeconds(300),
            NOW,
            "javascript:alert(1)",
            false));
  }

  private static int count(String text, String what) {
    return (int) Pattern.compile(Pattern.quote(what)).matcher(text).results().count();
  }

  @Test
  void withoutScopesTheHeaderHasNoTeamPickerAndIgnoresItsCookie() throws Exception {
    fires("alertname", "DiskFull", "tenant", "a");

    assertThat(get("/", "Cookie", "tocsin_team=team.62").body())
        .contains("DiskFull")
        .doesNotContain("id=\"team\"", "aside scope");
  }

  @Test
  void escapesLabelsAndAnnotations() throws Exception {
    fires(
        Labels.of("alertname", "A", "q", "\"'><script>alert(1)</script>"),
        Labels.of("summary", "<img src=x onerror=alert(1)>", "more", "javascript:alert(2)"));

    String page = get("/").body();

    assertThat(page).contains("&lt;script&gt;alert(1)&lt;/script&gt;", "&lt;img src");
    assertThat(page).doesNotContain("<script>alert", "<img src=x", "href=\"javascript");
  }

  @Test
  void pagesForbidInlineScripts() throws Exception {
    fires("alertname", "A");
    for (String path :
        List.of("/", "/silences", "/silences/new", "/rules", "/cluster", "/status")) {
      HttpResponse<String> page = get(path);

      assertThat(page.statusCode()).as(path).isEqualTo(200);
      assertThat(page.headers().firstValue("Content-Security-Policy").orElse(""))
          .as(path)
          .contains("default-src 'none'", "script-src 'self'")
          .doesNotContain("unsafe");
      assertThat(page.body()).as(path).doesNotContain("style=", "onclick", "<script>");
    }
  }

  @Test
  void aGroupShowsSharedLabelsOnce() throws Exception {
    fires("alertname", "Slow", "cluster", "eu", "instance", "web-1");
    fires("alertname", "Slow", "cluster", "eu", "instance", "web-2");

    String page = get("/").body();

    assertThat(count(page, "<i>cluster=</i>eu")).isEqualTo(1);
    assertThat(page).contains("<i>instance=</i>web-1", "<i>instance=</i>web-2", "2h ago");
  }

  @Test
  void theFilterDecidesWhatIsShownAndCounted() throws Exception {
    fires("alertname", "Slow", "instance", "web-1");
    fires("alertname", "Slow", "instance", "db-1");

    String page = get("/?filter=instance%3D~%22web.*%22").body();

    assertThat(page).contains("web-1", "<b>1</b> all").doesNotContain("<i>instance=</i>db-1");
    assertThat(get("/?filter=%3D%3D").body()).contains("Invalid filter", "aria-invalid");
    assertThat(get("/?filter=a%3Db").body()).contains("Nothing matches");
  }

  @Test
  void aSilencedAlertIsCountedAsSuchAndNamesItsSilence() throws Exception {
    post(
        "/silences/new",
        "filter=alertname%3DSlow&duration=1h&createdBy=ada&comment=c",
        "Sec-Fetch-Site",
        "same-origin");
    fires("alertname", "Slow");

    String page = get("/?state=silenced").body();

    assertThat(page)
        .contains("<b>1</b> silenced", "<b>0</b> firing", "silences/" + VirtualMember.ID);
    assertThat(get("/?state=firing").body()).contains("Nothing matches");
  }

  @Test
  void aSilenceIsNamedByItsAuthorAndTheFirstLineOfItsComment() throws Exception {
    post(
        "/silences/new",
        "filter=a%3Db&duration=1h&createdBy=ada&comment=%3Cnew%3E+disk%0Asecond+line",
        "Sec-Fetch-Site",
        "same-origin");

    fires("alertname", "Slow", "a", "b");

    for (String path :
        List.of(
            "/",
            "/alerts/" + member.alerts().getFirst().fingerprint(),
            "/silences/new?filter=a%3Db")) {
      assertThat(get(path).body())
          .as(path)
          .contains(">ada (&lt;new&gt; disk)</a>")
          .doesNotContain(">" + VirtualMember.ID);
    }
  }

  @Test
  void theClusterPageShowsLagAndSkew() throws Exception {
    var peers =
        List.of(
            new ClusterStatus.Peer("a", "127.0.0.1:1"), new ClusterStatus.Peer("b", "127.0.0.1:2"));
    var progress =
        new PeerProgress("b", Duration.ofMillis(40), Duration.ofMillis(2500), 3, List.of());
    ClusterOverview cluster =
        ClusterOverview.of(new ClusterStatus("a", "ready", peers), List.of())
            .with(List.of(progress), List.of("c has another --cluster.label"));
    try (var other = new Site()) {
      other.start(
          List.of(
              new StatusPages(
                  other.member.services(), () -> cluster, null, null, null, Site.rendering())));

      assertThat(other.get("/cluster").body())
          .contains("Unreachable: c has another --cluster.label.")
          .contains("\"Replication lag\">2.5s, 3 changes waiting<", "\"Clock skew\">+0.040s<");
    }
  }

  @Test
  void linksCarryTheirFilter() throws Exception {
    fires("alertname", "A");

    assertThat(get("/").body())
        .contains("\"./?state=silenced\"", "\"./?filter=alertname%3D%22A%22\"")
        .doesNotContain("??");
  }

  @Test
  void aHundredThousandAlertsMakeABoundedPage() throws Exception {
    for (int i = 0; i < 100_000; i++) {
      fires("alertname", "Slow", "instance", "i-" + i);
    }

    String cards = get("/").body();
    String table = get("/?view=table&page=1000").body();

    assertThat(cards)
        .contains("<b>100000</b> all", "Show all 100000 alerts", ">Group by instance<")
        .doesNotContain("title=\"i-")
        .hasSizeLessThan(40_000);
    assertThat(table)
        .contains("99901–100000 of 100000 alerts", "rel=\"prev\"")
        .doesNotContain("rel=\"next\"")
        .hasSizeLessThan(200_000);
  }

  @Test
  void showsAnAcknowledgementUntilItIsRemoved() throws Exception {
    fires("alertname", "Slow");
    String alert = "/alerts/" + member.alerts().getFirst().fingerprint();
    String[] here = {"Sec-Fetch-Site", "same-origin"};

    var said = post(alert + "/acknowledgement", "createdBy=ann&comment=on+it&duration=4h", here);

    assertThat(said.statusCode()).isEqualTo(303);
    assertThat(get("/").body()).contains("acknowledged by ann: on it");
    assertThat(get(alert).body()).contains(">Unacknowledge<");
    assertThat(post(alert + "/acknowledgement/end", "createdBy=ann", here).statusCode())
        .isEqualTo(303);
    assertThat(get("/").body()).doesNotContain("acknowledged by");
    assertThat(post(alert + "/acknowledgement", "createdBy=ann&duration=x", here).body())
        .contains("such as 30m, 4h");
    assertThat(post(alert + "/acknowledgement", "", here).statusCode()).isEqualTo(422);
    assertThat(
            post(alert + "/acknowledgement", "createdBy=ann", "Sec-Fetch-Site", "cross-site")
                .statusCode())
        .isEqualTo(403);
  }

  @Test
  void routesShowTheMatchingReceivers() throws Exception {
    assertThat(get("/routes?labels=severity%3Dcritical").body())
        .contains("alert to <b>pager</b>", "grouped by alertname", "depth1 reached");
    assertThat(get("/routes?labels=severity%3Dinfo").body())
        .contains("alert to <b>team-x</b>", "depth0 reached");
    assertThat(get("/routes?labels=a%3D~b").body()).contains("expected the labels of one alert");
  }

  @Test
  void linksAreRelativeToTheRoot() throws Exception {
    assertThat(get("/").body()).contains("href=\"./assets/tocsin.css?v=");
    assertThat(get("/silences/new").body()).contains("href=\"../assets/tocsin.css?v=");
  }

  @Test
  void anUnchangedLivePartIsNotSentAgain() throws Exception {
    fires("alertname", "Slow");

    HttpResponse<String> live = get("/", "X-Tocsin-Live", "1");
    String tag = live.headers().firstValue("ETag").orElseThrow();

    assertThat(live.body()).contains("Slow").doesNotContain("<html");
    assertThat(get("/", "X-Tocsin-Live", "1", "If-None-Match", tag).statusCode()).isEqualTo(304);
  }

  @Test
  void versionedAssetsAreCachedIndefinitely() throws Exception {
    String link =
        Pattern.compile("assets/tocsin\\.js\\?v=\\w+")
            .matcher(get("/").body())
            .results()
            .findFirst()
            .orElseThrow()
            .group();

    HttpResponse<String> asset = get("/" + link);
    String tag = asset.headers().firstValue("ETag").orElseThrow();

    assertThat(asset.headers().firstValue("Cache-Control").orElse("")).contains("immutable");
    assertThat(get("/assets/tocsin.js").headers().firstValue("Cache-Control").orElse(""))
        .contains("no-cache");
    assertThat(get("/" + link, "If-None-Match", tag).statusCode()).isEqualTo(304);
    assertThat(get("/assets/passwd").statusCode()).isEqualTo(404);
  }

  @Test
  void rejectsCrossSiteForms() throws Exception {
    String form = "filter=a%3Db&duration=1h&createdBy=x&comment=y";

    assertThat(post("/silences/new", form, "Origin", "https://evil.example").statusCode())
        .isEqualTo(403);
    assertThat(post("/silences/new", form, "Sec-Fetch-Site", "cross-site").statusCode())
        .isEqualTo(403);
    assertThat(post("/silences/new", form, "X-Nothing", "said").statusCode()).isEqualTo(403);
    assertThat(post("/silences/1/expire", "", "Origin", "null").statusCode()).isEqualTo(403);
    assertThat(member.silences()).isEmpty();
  }

  @Test
  void creatingASilenceRedirectsToIt() throws Exception {
    String form = "filter=a%3D%22b%22&duration=1h30m&createdBy=ada&comment=why+not";

    HttpResponse<String> made = post("/silences/new", form, "Origin", "https://alerts.example");

    assertThat(made.statusCode()).isEqualTo(303);
    assertThat(made.headers().firstValue("Location")).hasValue("../silences/" + VirtualMember.ID);
    Silence silence = member.silences().getFirst();
    assertThat(silence.matchers()).containsExactly(Matcher.equal("a", "b"));
    assertThat(silence.endsAt()).isEqualTo(NOW.plus(DurationText.parse("1h30m")));
    assertThat(get("/silences/" + VirtualMember.ID).body()).contains("why not", "ada");
    assertThat(get("/silences/" + VirtualMember.ID + "/edit").body())
        .contains("a=&quot;b&quot;", silence.endsAt().toString());
  }

  @Test
  void anInvalidFormShowsEachFieldsError() throws Exception {
    String form = "filter=a%3D~%22(%22&duration=soon&createdBy=ada&comment=c&starts=monday";

    HttpResponse<String> again = post("/silences/new", form, "Sec-Fetch-Site", "same-origin");

    assertThat(again.statusCode()).isEqualTo(422);
    assertThat(again.body())
        .contains("such as 30m, 4h", "Invalid time &quot;monday&quot;", "ada")
        .contains("id=\"filter-error\"");
  }

  @Test
  void theSilenceFormPreviewsMatchingAlerts() throws Exception {
    fires("alertname", "Slow", "instance", "web-1");
    fires("alertname", "Slow", "instance", "db-1");

    String page = get("/silences/new?filter=instance%3D%22db-1%22").body();

    assertThat(page).contains("Matches 1 of 2 alerts", "db-1").doesNotContain("web-1");
  }

  @Test
  void theSilenceFormWarnsOfMatchersThatContradictEachOther() throws Exception {
    assertThat(get("/silences/new?filter=job%3D%22a%22,job%3D%22b%22").body())
        .contains("will mute nothing");
    assertThat(get("/silences/new?filter=job%3D%22a%22").body())
        .doesNotContain("will mute nothing");
  }

  private static RuleGroupView group(RuleSpec spec, RuleAlert alert, LateAlert... late) {
    var rule =
        new RuleGroupView.RuleView(
            spec,
            "latency > 1",
            "pending",
            "err",
            "too many samples",
            Optional.of(NOW),
            Duration.ofMillis(2),
            List.of(alert),
            RuleGroupView.History.NONE,
            Optional.empty(),
            List.of(late),
            "");
    return new RuleGroupView(
        new RuleGroupSpec("web.yml", "web", Optional.empty(), Optional.empty(), 0, List.of(spec)),
        Duration.ofSeconds(30),
        List.of(rule),
        Optional.of(NOW),
        Duration.ofMillis(3),
        List.of(),
        Optional.empty());
  }

  @Test
  void rulesShowTheirAlertsErrorsAndGraphLink() throws Exception {
    assertThat(get("/rules").body()).contains("No rule files are loaded");
    var spec =
        new RuleSpec.Alerting(
            "Slow",
            "latency > 1",
            Duration.ofMinutes(5),
            Duration.ZERO,
            new LinkedHashMap<>(),
            new LinkedHashMap<>(),
            3);
    var alert =
        new RuleAlert(
            Labels.of("alertname", "Slow", "instance", "web-1"),
            Labels.of("alertname", "Slow", "instance", "web-1"),
            Labels.EMPTY,
            1.5,
            Optional.of(new AlertState.Pending(NOW.minusSeconds(30))),
            Optional.empty(),
            NOW);
    member.show(
        group(
            spec,
            alert,
            new LateAlert(alert.labels(), LateAlert.Effect.HELD, NOW),
            new LateAlert(Labels.of("instance", "web-2"), LateAlert.Effect.FROM_BACKLOG, NOW),
            new LateAlert(Labels.of("instance", "web-3"), LateAlert.Effect.WITHDRAWN, NOW)));

    String page = get("/rules").body();

    assertThat(page)
        .contains("latency &gt; 1", "web.yml", "too many samples", "<i>for </i>5m")
        .contains("graph?g0.expr=latency+%3E+1", "value 1.5", "30s ago")
        .containsSubsequence(">held<", "web-1", ">from backlog<", "web-2", ">withdrawn<", "web-3");
    assertThat(get("/rules?state=firing").body()).contains("Nothing matches");
  }

  @Test
  void receiversShowHealthAndInboxNotifications() throws Exception {
    try (var failing = new Site(new OutboxScenario().member())) {
      failing.start();
      failing.post(
          "/api/tocsin/v1/inbox",
          "{\"a\": 1, \"alerts\": [{\"labels\": {\"alertname\": \"Slow (1)\"}}]}",
          "Sec-Fetch-Site",
          "same-origin");

      assertThat(failing.get("/receivers").body())
          .contains("team-y", "Slow (1)", "&quot;a&quot; : 1")
          .contains("chat/webhook[0]", "failing", "1m ago", "503: &lt;busy&gt;");
    }
  }

  @Test
  void anAlertsDescriptionComesBeforeItsLabels() throws Exception {
    Labels labels = Labels.of("alertname", "Full", "device", "sda");
    fires(labels, Labels.of("summary", "A disk is full", "description", "Only 3% are left"));

    for (String path : List.of("/", "/alerts/" + labels.fingerprint())) {
      String page = get(path).body();
      assertThat(page.indexOf("Only 3% are left"))
          .as(path)
          .isPositive()
          .isLessThan(page.indexOf("<i>device="));
    }
  }

  @Test
  void anAlertWithoutAnExpressionSaysWhyItHasNoGraph() throws Exception {
    Labels labels = Labels.of("alertname", "Full");
    fires(labels, Labels.EMPTY);

    assertThat(get("/alerts/" + labels.fingerprint()).body()).contains("There is no graph");
  }
}
