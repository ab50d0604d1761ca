package tocsin.jepsen.release.surface;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.UUID;
import tocsin.jepsen.process.Http;

/// Calls every route of a member, in a state that makes optional fields appear.
final class HttpScenario {
  private static final String OWN = "/api/tocsin/v1";
  private static final String MIMIR = "/mimir";

  private final ObservedMember member;
  private final Instant now = Instant.now();

  HttpScenario(ObservedMember member) {
    this.member = member;
  }

  void run() {
    member.set("now", now);
    member.set("file", "index.html");
    member.set("earlier", now.minusSeconds(60));
    member.set("later", now.plusSeconds(600));
    ingest();
    heartbeats();
    schedules();
    // Before the queries: `labels?limit=1` warns only once the rules have stored more labels.
    rules();
    shadowedRules();
    queries();
    alerts();
    scrape();
    notifications();
    replay();
    history();
    recurringSilences();
    notebooks();
    pages();
    actions(
        member.call("GET /api/v2/alerts?filter=alertname=Delivered").at("/0/fingerprint").asText());
    sources();
    incidents();
    events();
    errors();
    removals();
  }

  /// The routes that need a peer, shadow mode, a login, teams or the configuration API.
  void runOnSecondMember() {
    member.await(OWN + "/cluster", "inSync", "rulesHash", "\"outdatedGroups\":[\"");
    member.json(
        "POST " + OWN + "/shadow/webhook",
        """
        {"receiver": "accepting", "groupKey": "{}:{}",
         "alerts": [{"status": "firing", "labels": {"alertname": "Copied"}}]}
        """);
    member.get(OWN + "/shadow");
    member.get("/api/v2/status", "/shadow", "/-/login", "/-/login/callback");
    member.call("POST /-/logout");
    teams();
    storedRules();
    storedRoutes();
    member.asTenant("billing", this::storedOnCall);
  }

  /// The previews of the layout, and the effect of `--web.cors.origin`.
  void runOnLayoutMember() {
    member.get("/receiver?name=layout");
    for (String site : List.of("allowed", "other")) {
      member.postFromSite("https://" + site + ".example", "/api/v2/alerts", "[]");
    }
  }

  private void shadowedRules() {
    member.await(OWN + "/shadow/rules", "comparedAt", "\"subject\"");
    member.get("/shadow/rules");
  }

  private void teams() {
    member.get("/teams");
    member.form("POST /scope", "team=all");
    member.get("/scope");
  }

  private void storedRules() {
    String group = "{name: disks, interval: 1s, rules: [{alert: Full, expr: vector(%d)}]}";
    String namespace = MIMIR + "/prometheus/config/v1/rules/{namespace}";
    String named = "?namespace=hosts&group=disks";
    member.set("namespace", "hosts");
    member.yaml("POST " + namespace, group.formatted(1));
    member.yaml("POST " + namespace, group.formatted(2));
    member.yaml("POST " + namespace + "-invalid", "[]");
    member.await(MIMIR + "/prometheus/api/v1/alerts", "activeAt");
    member.await(MIMIR + "/prometheus/api/v1/rules", "activeAt");
    member.get(
        MIMIR + "/prometheus/config/v1/rules",
        MIMIR + "/api/v1/rules",
        namespace,
        namespace + "/disks",
        MIMIR + "/api/v1/status/buildinfo",
        MIMIR + "/prometheus/api/v1/status/buildinfo",
        MIMIR + "/prometheus/api/v1/query?query=1",
        MIMIR + "/alertmanager/api/v1/status/buildinfo",
        MIMIR + "/alertmanager/api/v2/receivers",
        OWN + "/config/rules/diff" + named,
        "/rule-groups",
        "/rule-groups/edit" + named);
    member.protobuf(
        "POST " + MIMIR + "/api/v1/push", RemoteMessages.write(now), "Content-Encoding", "snappy");
    JsonNode versions = member.call("GET " + OWN + "/config/rules/versions" + named);
    member.set("version", versions.at("/versions/1/id").asText());
    member.call("POST " + OWN + "/config/rules/rollback" + named + "&version={version}");
    member.form(
        "POST /rule-groups/edit", "do=save&namespace=edited&text=" + encode(group.formatted(3)));
    member.call("DELETE " + namespace + "/disks");
    member.set("namespace", "edited");
    member.call("DELETE " + namespace);
  }

  private void storedRoutes() {
    String path = MIMIR + "/api/v1/alerts";
    for (String receiver : List.of("first", "second")) {
      member.yaml(
          "POST " + path,
          """
          template_files: {a.tmpl: text}
          alertmanager_config: '{route: {receiver: %s}, receivers: [{name: %<s}]}'
          """
              .formatted(receiver));
    }
    member.get(path, OWN + "/config/alertmanager/diff", "/uploaded-config");
    JsonNode versions = member.call("GET " + OWN + "/config/alertmanager/versions");
    member.set("version", versions.at("/versions/1/id").asText());
    JsonNode restored =
        member.call("POST " + OWN + "/config/alertmanager/rollback?version={version}");
    member.set("base", restored.path("id").asText());
    member.form("POST /uploaded-config", "version={version}&base={base}");
    member.call("DELETE " + path);
  }

  private void storedOnCall() {
    member.yaml(
        "POST " + MIMIR + "/api/v1/alerts",
        "alertmanager_config: '{route: {receiver: a}, receivers: [{name: a}]}'");
    String path = OWN + "/config/on-call";
    for (String timeout : List.of("1h", "2h")) {
      member.yaml("PUT " + path, "on_call: {heartbeats: {job: {timeout: " + timeout + "}}}");
    }
    member.get(path, path + "/diff");
    member.set("version", member.call("GET " + path + "/versions").at("/versions/1/id").asText());
    member.call("POST " + path + "/rollback?version={version}");
    member.call("DELETE " + path);
  }

  private void scrape() {
    member.protobuf(
        "POST /api/v1/write", RemoteMessages.scrapes(Instant.now()), "Content-Encoding", "snappy");
  }

  /// A source has a delay only once the member has seen its samples advance.
  private void sources() {
    member.await(
        OWN + "/sources",
        "a source has a delay, and a series has no source",
        body -> {
          scrape();
          assertThat(body).contains("lastSampleAt", "delaySeconds", "\"unlabelled\"");
        });
    member.get("/sources");
  }

  private void heartbeats() {
    member.call("POST " + OWN + "/heartbeats/backup/fail");
    for (String method : List.of("GET", "POST", "PUT", "PATCH")) {
      member.call(method + " " + OWN + "/heartbeats/backup/ping");
      member.call(method + " /v2/heartbeats/backup/ping");
    }
    member.get(OWN + "/heartbeats", OWN + "/heartbeats/unknown/ping");
  }

  private void schedules() {
    String overrides = OWN + "/schedules/weekly/overrides";
    JsonNode override =
        member.json(
            "POST " + overrides,
            """
            {"add": "ben", "remove": "ana", "startsAt": "{now}", "endsAt": "{later}",
             "createdBy": "a", "comment": "b"}
            """);
    member.set("override", override.path("id").asText());
    member.await(OWN + "/schedules/imported/shifts", "\"ben\"");
    member.get(
        overrides,
        OWN + "/schedules",
        OWN + "/schedules/weekly/shifts?since={now}&until={later}",
        OWN + "/receivers/steps",
        OWN + "/receivers/steps?name=pager&at={later}",
        OWN + "/receivers/steps?name=stepped&label=severity%3Dwarning",
        "/on-call",
        "/on-call?person=ana&page=1",
        "/on-call?schedule=weekly");
    member.call("DELETE " + overrides + "/{override}");
    // Whether that one changes a shift, or gets a warning, depends on the week. This one does both.
    member.json(
        "POST " + overrides,
        """
        {"remove": "ana", "startsAt": "2097-01-01T00:00:00Z", "endsAt": "2097-01-15T00:00:00Z"}
        """);
    member.form("POST /on-call", "schedule=weekly&add=ben&endsAt=2099-01-01T00:00&createdBy=a");
    // It lies far ahead, so that it changes no page.
    member.json(
        "POST " + OWN + "/schedules/away",
        """
        {"person": "ana", "cover": "ben", "startsAt": "2098-01-01T00:00:00Z",
         "endsAt": "2098-01-15T00:00:00Z", "createdBy": "a", "comment": "b"}
        """);
  }

  private void ingest() {
    member.protobuf(
        "POST /api/v1/write",
        RemoteMessages.write(now.minusSeconds(5)),
        "Content-Encoding",
        "snappy");
    scrape();
    member.protobuf("POST /api/v1/otlp/v1/metrics", new byte[0]);
    member.json("POST /api/v1/otlp/v1/metrics", "{}");
    JsonNode silence =
        member.json(
            "POST /api/v2/silences",
            """
            {"matchers": [{"name": "alertname", "value": "Muted", "isRegex": false}],
             "startsAt": "{now}", "endsAt": "{later}", "createdBy": "a", "comment": "b",
             "annotations": {"ticket": "1"}}
            """);
    member.set("silence", silence.path("silenceID").asText());
    member.json(
        "POST /api/v2/alerts",
        """
        [{"labels": {"alertname": "Delivered"}, "annotations": {"summary": "a"},
          "generatorURL": "http://localhost/graph"},
         {"labels": {"alertname": "Muted"}},
         {"labels": {"alertname": "OffHours"}},
         {"labels": {"alertname": "Rejected"}},
         {"labels": {"alertname": "Throttled"}}]
        """);
  }

  private void queries() {
    for (String request :
        List.of(
            "query?query=load&stats=all",
            "query_range?query=load&start={earlier}&end={now}&step=1&stats=all",
            "query_exemplars?query=load",
            "format_query?query=load",
            "parse_query?query=load",
            "series?match[]=load",
            "labels?limit=1")) {
      member.get("/api/v1/" + request);
      String[] parts = request.split("\\?", 2);
      member.form("POST /api/v1/" + parts[0], parts[1]);
    }
    for (String expression :
        List.of(
            "1",
            "\"a\"",
            "-(a)",
            "sum by (a) (b)",
            "topk(1, a)",
            "rate(a[5m] @ 1)",
            "a[5m:1m] @ end()",
            "a[1m+1m] offset (1m*2)",
            "a[1m+1m:1m*2]",
            "a / on (b) group_left (c) fill (0) d")) {
      member.form("POST /api/v1/parse_query", "query=" + encode(expression));
    }
    for (String expression :
        List.of(
            "1",
            "\"a\"",
            "latency",
            "latency[5m]",
            "abs(latency) or latency + 1",
            "quantile(2, load)")) {
      member.form("POST /api/v1/query", "query=" + encode(expression));
    }
    for (String path :
        List.of(
            "label/__name__/values",
            "metadata?metric=load",
            "features",
            "notifications",
            "status/config",
            "status/buildinfo",
            "status/runtimeinfo",
            "status/flags",
            "status/walreplay",
            "status/tsdb",
            "status/tsdb/blocks",
            "targets",
            "targets/metadata",
            "targets/relabel_steps",
            "scrape_pools",
            "scrape_pools/config")) {
      member.get("/api/v1/" + path);
    }
    member.get("/federate?match[]=load");
    member.await("/api/v1/alertmanagers", "url");
    member.protobuf("POST /api/v1/read", RemoteMessages.read(now), "Content-Encoding", "snappy");
    member.call("OPTIONS /api/v1/query");
  }

  private void alerts() {
    JsonNode alerts = member.call("GET /api/v2/alerts?filter=alertname=Delivered");
    member.set("fingerprint", alerts.at("/0/fingerprint").asText());
    member.await("/api/v2/alerts/groups", "\"always\"");
    member.get(
        "/api/v2/alerts", "/api/v2/silences", "/api/v2/silence/{silence}", "/api/v2/receivers");
  }

  private void rules() {
    member.await("/api/v1/alerts", "keepFiringSince");
    member.await("/api/v1/rules", "keepFiringSince", "lastError");
    member.get("/api/v1/rules?group_limit=1");
    member.await(OWN + "/rules/evaluations", "lastFired", "failedRules", "samplesIn");
    member.await(
        OWN + "/rules/report", "\"failing\":[{", "\"matchNothing\":[{", "\"neverFired\":[{");
  }

  private void notifications() {
    JsonNode explanation =
        member.await(
            OWN + "/explain?fingerprint={fingerprint}",
            "lastNotification",
            "nextFlush",
            "\"detail\"");
    member.set("group", encode(explanation.at("/routes/0/groupKey").asText()));
    member.await(OWN + "/receivers", "lastSuccess", "lastError", "pausedUntil");
    member.set("entry", member.await(OWN + "/outbox?state=dead", "\"id\"").at("/0/id").asText());
    // Only some events have these fields. The later requests for the history rely on them too.
    member.await(OWN + "/history", "\"place\":", "\"code\":", "\"firing\":[", "\"resolved\":[");
    member.get(
        OWN + "/outbox/{entry}", OWN + "/history/alerts", OWN + "/template/data?group={group}");
    member.call("POST " + OWN + "/template/render?group={group}", "text/plain", "{{ .Status }}");
    member.call("POST " + OWN + "/outbox/{entry}/retry");
    member.call("POST " + OWN + "/outbox/retry");
    member.call("POST " + OWN + "/receivers/test?name=rejecting");
    member.call("POST " + OWN + "/receivers/accepting/test");
    member.json("POST " + OWN + "/inbox", "{\"status\": \"firing\"}");
    member.json(
        "POST " + OWN + "/acks", "{\"fingerprint\": \"{fingerprint}\", \"createdBy\": \"a\"}");
    member.get(OWN + "/inbox", OWN + "/acks");
    member.call("DELETE " + OWN + "/acks/{fingerprint}?by=a");
  }

  private void replay() {
    JsonNode job =
        member.json(
            "POST " + OWN + "/replay",
            "{\"from\": \"{earlier}\", \"to\": \"{now}\", \"compare\": true}");
    member.set("replay", job.path("id").asText());
    // Each side goes on for two hours after the range, and flushes some groups every second. That
    // takes half a minute of CPU time, for which the other tests compete.
    member.await(
        OWN + "/replay/{replay}",
        "the replay has its report",
        Duration.ofMinutes(5),
        body -> assertThat(body).contains("\"report\""));
    member.get(OWN + "/replay");
    for (String format : List.of("html", "md", "txt")) {
      member.get(OWN + "/replay/{replay}/report." + format);
    }
  }

  private void history() {
    for (String end : List.of("later", "now", "later", "now", "later")) {
      member.json(
          "POST /api/v2/alerts",
          """
          [{"labels": {"alertname": "Toggled"}, "startsAt": "{earlier}", "endsAt": "{%s}"}]
          """
              .formatted(end));
    }
    member.await(
        OWN + "/noise", "flapping\":[{", "timeToResolve", "timeToAcknowledge", "people\":[{");
    member.await(
        OWN + "/explain?filter=alertname=Kept", "lastNotification", "nextFlush", "\"detail\"");
    member.get(
        OWN + "/explain?filter=alertname=Kep",
        OWN + "/history/events",
        OWN + "/history/export",
        OWN + "/history/export?format=csv",
        OWN + "/history/timeline?filter=alertname=Delivered",
        "/timeline?filter=alertname=Delivered",
        "/explain",
        "/noise");
    member.call("POST " + OWN + "/backup");
  }

  private void recurringSilences() {
    member.json(
        "POST " + OWN + "/recurring-silences",
        """
        {"name": "nightly", "matchers": ["job=backup"], "createdBy": "a", "comment": "b",
         "timeIntervals": [{"times": [{"start_time": "03:00", "end_time": "05:00"}],
           "weekdays": ["sunday:saturday"], "days_of_month": ["1:31"], "months": ["1:12"],
           "years": ["2020:2099"], "location": "UTC"}]}
        """);
    member.form(
        "POST /recurring-silences",
        "name=weekly&filter=job%3Dbatch&createdBy=a&comment=b&schedule="
            + encode("weekdays: [sunday]"));
    member.form(
        "POST /recurring-silences",
        "name=weekend&filter=job%3Dbatch&createdBy=a&comment=b"
            + "&day=Sat&day=Sun&from=03:00&to=05:00&timeZone=UTC&daysOfMonth=1:7");
    member.form("POST /recurring-silences/weekend/delete", "");
    member.get(
        OWN + "/recurring-silences",
        OWN + "/silence-policy",
        "/recurring-silences",
        "/recurring-silences/new",
        "/recurring-silences/nightly/edit");
    member.call("DELETE " + OWN + "/recurring-silences/nightly");
    member.form("POST /recurring-silences/weekly/delete", "");
  }

  private void notebooks() {
    member.set("notebook", UUID.randomUUID());
    member.form("POST /notebooks/{notebook}", "title=Outage");
    member.form("POST /notebooks/text", "content=Notes");
    member.get("/notebooks", "/notebooks/new");
    String page = member.read("/notebooks/{notebook}");
    member.form(
        "POST /notebooks/{notebook}/delete",
        "version=" + encode(page.replaceFirst("(?s).*name=\"version\" value=\"([^\"]*).*", "$1")));
  }

  private void pages() {
    member.get(
        "/",
        "/alerts",
        "/alerts/{fingerprint}",
        "/alerts/{fingerprint}/why",
        "/silences",
        "/silences/new",
        "/silences/preview?filter=a=b",
        "/silences/{silence}",
        "/silences/{silence}/edit",
        "/rules",
        "/rules/ledger",
        "/rules/replay",
        "/rules/replay/{replay}",
        "/history",
        "/routes",
        "/cluster",
        "/members",
        "/receivers",
        "/receiver?name=accepting",
        "/status",
        "/graph",
        "/query",
        "/banner",
        "/alerts/completions?label=alertname",
        "/silences/selection?filter=alertname=Delivered",
        "/api/docs",
        "/runbooks",
        "/manual",
        "/manual/{file}",
        "/assets/tocsin.css",
        "/metrics",
        "/-/healthy",
        "/-/ready");
    member.call("HEAD /-/healthy");
    member.call("HEAD /-/ready");
    member.form("POST /alerts/{fingerprint}/acknowledgement", "createdBy=a&duration=1h");
    member.form("POST /alerts/{fingerprint}/acknowledgement/end", "createdBy=a");
    String silence = "filter=alertname%3DMuted&duration=1h&createdBy=a&comment=b";
    member.form("POST /silences/new", silence);
    member.form("POST /silences/preview", silence);
    member.form("POST /silences/selection", "selectedAlert={fingerprint}");
    member.form("POST /silences/{silence}/extend", "by=1h");
    member.form("POST /silences/{silence}/edit", silence);
    member.form("POST /silences/{silence}/expire", "");
    member.form("POST /receiver?name=accepting", "name=accepting&do=test");
    member.form("POST /graph", "g0.expr=1");
    member.form("POST /query", "g0.expr=1");
    member.form("POST /rules/replay", "last=1m&night=22:00-06:00&zone=UTC");
    cancelConsoleReplay();
  }

  /// Nothing reads its report, which would cost seconds of CPU time.
  private void cancelConsoleReplay() {
    for (String id : Http.parse(member.read(OWN + "/replay")).findValuesAsText("id")) {
      if (!id.equals(member.expand("{replay}"))) {
        member.callUnlisted("DELETE " + OWN + "/replay/" + id);
      }
    }
  }

  /// The links in mails and the buttons in Slack messages.
  private void actions(String fingerprint) {
    member.set(
        "alerts",
        Base64.getUrlEncoder().withoutPadding().encodeToString(HexFormat.of().parseHex(fingerprint))
            + ".1");
    for (String action : List.of("acknowledge", "silence")) {
      String path = "/actions/" + action + "?alerts={alerts}";
      member.get(path);
      member.form("POST " + path, "createdBy=a&comment=b&duration=1h");
    }
    member.form("POST " + OWN + "/slack/actions", "payload=unsigned");
  }

  private void incidents() {
    String subject = "\"fingerprint\": \"{fingerprint}\", \"createdBy\": \"a\"";
    member.json("POST " + OWN + "/acks", "{" + subject + ", \"group\": true}");
    member.json("POST " + OWN + "/notes", "{" + subject + ", \"text\": \"b\"}");
    member.json(
        "POST " + OWN + "/pages",
        "{" + subject + ", \"receiver\": \"accepting\", \"note\": \"b\"}");
    for (String address : List.of("person:ben", "schedule:vacant")) {
      member.json(
          "POST " + OWN + "/pages",
          "{\"receiver\": \"%s\", \"createdBy\": \"a\", \"note\": \"b\"}".formatted(address));
    }
    member.form("POST /respond", "alert={fingerprint}&createdBy=a&text=c");
    member.get(
        OWN + "/notes",
        OWN + "/pages",
        OWN + "/schedules/primary/open",
        "/respond?alert={fingerprint}");
    for (String file : List.of("alertmanager", "tocsin")) {
      member.read("/api/schemas/" + file + ".json");
    }
  }

  /// The sender's key is the token that every request has.
  private void events() {
    member.json(
        "POST /v2/enqueue",
        """
        {"routing_key": "token-of-web.yml", "event_action": "trigger", "dedup_key": "shop",
         "payload": {"summary": "a", "source": "b", "severity": "critical"}}
        """);
    member.json("POST /v2/enqueue", "{}");
    member.json(
        "POST " + OWN + "/events",
        """
        {"alerts": [{"status": "firing", "labels": {"alertname": "ShopDown"}}]}
        """);
    JsonNode alerts = member.call("GET /api/v2/alerts?filter=event_sender=uptime");
    member.set("event", alerts.at("/0/fingerprint").asText());
    member.json("POST " + OWN + "/events/{event}/resolve", "{\"createdBy\": \"a\"}");
    member.set("event", alerts.at("/1/fingerprint").asText());
    member.form("POST /alerts/{event}/resolution", "createdBy=a");
    member.json("POST /v2/change/enqueue", "{\"routing_key\": \"token-of-web.yml\"}");
    member.json(
        "POST /v2/enqueue",
        "{\"routing_key\": \"token-of-web.yml\", \"event_action\": \"trigger\", \"payload\": {}}");
    member.call("POST " + OWN + "/events/resolve?filter=event_sender=uptime");
  }

  private void errors() {
    member.get(
        "/api/v1/query?query=(",
        "/api/v2/silence/invalid",
        "/api/v2/alerts?filter=(",
        OWN + "/outbox/unknown",
        OWN + "/replay/unknown");
    member.json("POST /api/v2/alerts", "[{}]");
    member.json("POST /api/v1/alerts", "[]");
    member.get(
        "/api/v1/alerts/groups",
        "/api/v1/receivers",
        "/api/v1/status",
        "/api/v1/silences",
        "/api/v1/silence/{silence}");
  }

  private void removals() {
    member.call("DELETE /api/v2/silence/{silence}");
    member.call("DELETE " + OWN + "/replay/{replay}");
    member.call("DELETE " + OWN + "/outbox/{entry}");
    member.call("DELETE " + OWN + "/outbox?state=dead");
    for (String method : List.of("POST", "PUT")) {
      for (String action :
          List.of("snapshot", "delete_series?match[]=latency", "clean_tombstones")) {
        member.call(method + " /api/v1/admin/tsdb/" + action);
      }
    }
    member.call("POST /-/reload");
  }

  private static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }
}
