package tocsin.server.openapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.openapi.TwoTeams.NAME;
import static tocsin.server.openapi.TwoTeams.TEXT;
import static tocsin.server.openapi.TwoTeams.encode;
import static tocsin.server.openapi.TwoTeams.field;
import static tocsin.server.openapi.TwoTeams.succeeded;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.integration.AlertReference;
import tocsin.labels.Fingerprint;
import tocsin.server.http.Scoping;
import tocsin.server.openapi.TwoTeams.User;

/// Plants markers in everything that team A owns, and calls every route of the OpenAPI description
/// as an admin of team B.
///
/// First B sends only what it would know by itself, and no response may contain a name, an ID or a
/// text of A. Then B also sends A's names and IDs, which a response may repeat. It still may not
/// contain A's texts, and its status must be that for made-up names. Nothing of A may change.
@Tag("long")
final class TeamIsolationTest {
  private static final String API = "/api/tocsin/v1";
  private static final String GROUPS = "/mimir/prometheus/config/v1/rules";
  private static final String EVERYTHING = "{__name__=~\".+\"}";
  private static final String NOTEBOOK = "aaaaaaaa-0000-0000-0000-000000000001";

  /// The console reads more parameters than its description lists.
  private static final List<String> CONSOLE_PARAMETERS =
      List.of("filter", "fingerprint", "receiver", "group", "rule", "file");

  /// Where A must see its own marker, or the test would prove nothing.
  private static final List<String> SHOWN_TO_A =
      List.of(
          "/api/v2/alerts",
          "/api/v2/alerts/groups",
          "/api/v2/silences",
          "/api/v2/receivers",
          "/api/v2/status",
          API + "/acks",
          API + "/recurring-silences",
          API + "/inbox",
          API + "/history",
          API + "/history/events",
          API + "/history/export",
          API + "/explain?filter=alertname%3D" + NAME + "Down",
          "/api/v1/rules",
          "/api/v1/alerts",
          "/api/v1/metadata",
          "/api/v1/labels",
          "/api/v1/label/note/values",
          "/api/v1/query?query=" + encode(EVERYTHING),
          "/api/v1/series?match%5B%5D=" + encode(EVERYTHING),
          "/federate?match%5B%5D=" + encode(EVERYTHING),
          "/",
          "/alerts/completions?label=note",
          "/silences",
          "/recurring-silences",
          "/notebooks",
          "/routes",
          "/rules",
          "/history",
          "/status",
          "/teams",
          GROUPS,
          "/mimir/prometheus/api/v1/rules",
          "/rule-groups/edit?namespace=examples&group=" + NAME + "group");

  private final List<Operation> operations = ApiDescription.load().operations();
  private final Map<String, Optional<Scoping>> scoping = DeclaredRoutes.scoping();
  private final Set<String> failures = new TreeSet<>();

  @AutoClose private TwoTeams member;
  private User a;
  private User b;

  /// What a team would put in requests about its things.
  ///
  /// @param name the team's, with which the names of its things start
  private record Things(
      String name,
      String fingerprint,
      String silence,
      String recurring,
      String notebook,
      String outbox,
      String group,
      String receiver,
      String replay,
      String ruleFile) {
    List<String> ids() {
      return List.of(fingerprint, silence, notebook, outbox, replay);
    }

    List<String> pathValues() {
      return List.of(
          fingerprint,
          silence,
          notebook,
          outbox,
          replay,
          recurring,
          receiver,
          "team",
          "note",
          "examples",
          "__name__");
    }

    /// The values to try for a query parameter or form field.
    List<String> valuesOf(String parameter) {
      return switch (parameter) {
        case "filter", "labels" ->
            List.of(
                "team=" + name,
                "alertname=" + name + "Down",
                "alertname=" + name + "Rule",
                "alertname=~\".+\"",
                "shared=yes");
        case "query", "g0.expr", "match[]" ->
            List.of(
                EVERYTHING,
                name + ":sum",
                "{team=\"" + name + "\"}",
                "last_over_time({team=~\".+\"}[5m:1s])");
        case "fingerprint", "alert" -> List.of(fingerprint);
        case "alerts" ->
            List.of(
                new AlertReference.Listed(Set.of(Fingerprint.parse(fingerprint)), Long.MAX_VALUE)
                    .encode());
        case "receiver", "name" -> List.of(receiver, recurring, "shared");
        case "group", "rule_group[]" -> List.of(group, name + "group", "{}/{shared=\"yes\"}:{}");
        case "rule", "rule_name[]" -> List.of(name + "Rule");
        case "file", "file[]" -> List.of(ruleFile);
        case "metric" -> List.of(name + "_load");
        case "label" -> List.of("note", "team");
        case "search", "text", "tenant" -> List.of(name);
        case "state" -> List.of("dead", "expired");
        default -> List.of();
      };
    }
  }

  private record Call(String method, String url, String type, String body) {
    HttpResponse<String> send(User user) throws Exception {
      return user.send(method, url, type, body.getBytes(UTF_8));
    }
  }

  @Test
  void noRequestOfAnotherTeamRevealsOrChangesAnything(@TempDir Path folder) throws Throwable {
    member = new TwoTeams(folder);
    a = member.user("a");
    b = member.user("b");
    Things ofA = plant(a, NAME, TEXT, NOTEBOOK, folder.resolve("a-rules.yml"));
    Things ofB =
        plant(b, "beta", "betatext", NOTEBOOK.replace('a', 'b'), folder.resolve("b-rules.yml"));
    // A team's alerts do not inhibit another's, so this one has no team.
    String inhibitor = member.user("root").fire(NAME + "Source", "'inhibits':'yes'");
    a.fire(NAME + "AtNight", "'shift':'" + TEXT + "'");
    b.fire("betaTarget", "'inhibited':'yes'");
    awaitMarkers(ofA);
    Map<String, Object> before = stateOfA();

    var secrets = new ArrayList<>(ofA.ids());
    secrets.addAll(a.json("/api/v2/alerts").findValuesAsText("fingerprint"));
    secrets.addAll(List.of(NAME, TEXT, inhibitor, "a-rules", "a-routes", "a-broken"));
    // Reading comes first, because B's later requests delete its own things.
    for (boolean reads : List.of(true, false)) {
      for (Operation operation : operations) {
        if (operation.method().equals("GET") == reads) {
          // This fills the console's caches with A's things.
          a.get("/");
          for (Call call : calls(operation, ofB)) {
            check(operation, call, secrets);
          }
        }
      }
    }
    for (Operation operation : operations) {
      checkWithNamesOfA(operation, ofA);
    }
    for (Call call : changesOf(ofA)) {
      reveal(call, call.send(b), List.of(TEXT));
    }

    assertThat(failures).isEmpty();
    assertThat(stateOfA()).isEqualTo(before);
    assertThat(b.get("/api/v2/alerts")).contains("betaDown");
  }

  private Things plant(User user, String name, String text, String notebook, Path rules)
      throws Throwable {
    String silence = field("silenceID", user.silence("", text, "alertname=" + name + "Muted"));
    user.fire(name + "Muted", "'note':'" + text + "'");
    user.fire(name + "Shared", "'shared':'yes','central':'yes','note':'" + text + "'");
    String fingerprint = user.fire(name + "Down", "'note':'" + text + "'");
    user.post(
        "/api/v2/alerts", "[{'labels':{'alertname':'%sInvalid','':'%s'}}]".formatted(name, text));
    eventually(() -> assertThat(deadLetters(user)).hasSize(2));
    succeeded(
        user.post(
            API + "/acks", "{'fingerprint':'%s','comment':'%s'}".formatted(fingerprint, text)));
    succeeded(
        user.post(
            API + "/notes",
            "{'fingerprint':'%s','group':true,'text':'%s'}".formatted(fingerprint, text)));
    String recurring =
        field(
            "name",
            user.post(
                API + "/recurring-silences",
                "{'name':'nightly','matchers':['a=b'],'comment':'%s','timeIntervals':[{'weekdays':['monday']}]}"
                    .formatted(text)));
    succeeded(
        user.submit("/notebooks/" + notebook, "title=%1$s&kind=TEXT&content=%1$s".formatted(text)));
    succeeded(
        user.post(
            API + "/inbox",
            "{'alerts':[{'labels':{'team':'%s','alertname':'%s'}}]}".formatted(name, text)));
    succeeded(
        user.post(
            "/api/v1/otlp/v1/metrics",
"""
{'resourceMetrics':[{'scopeMetrics':[{'metrics':[{'name':'%1$s_load','description':'%2$s',
 'gauge':{'dataPoints':[{'asDouble':1,'timeUnixNano':'%3$d000000',
  'attributes':[{'key':'%2$s','value':{'stringValue':'%2$s'}}]}]}}]}]}]}
"""
                .formatted(name, text, Instant.now().toEpochMilli())));
    succeeded(
        user.post(
            GROUPS + "/examples",
            "{name: %sgroup, rules: [{record: stored, expr: %s}]}".formatted(name, text)));
    String replay =
        field(
            "id",
            user.post(
                API + "/replay",
                "{'from':'%s','compare':true}".formatted(Instant.now().minusSeconds(10))));
    eventually(() -> assertThat(user.json(API + "/replay/" + replay).has("report")).isTrue());
    JsonNode outboxEntry = deadLetters(user).getFirst();
    return new Things(
        name,
        fingerprint,
        silence,
        recurring,
        notebook,
        outboxEntry.path("id").asText(),
        outboxEntry.path("groupKey").asText(),
        outboxEntry.path("receiver").asText(),
        replay,
        rules.toString());
  }

  private static List<JsonNode> deadLetters(User user) throws Exception {
    return user.json(API + "/outbox?state=dead").valueStream().toList();
  }

  private void awaitMarkers(Things ofA) throws Throwable {
    var paths = new ArrayList<>(SHOWN_TO_A);
    paths.add(API + "/template/data?group=" + encode(ofA.group()));
    paths.add("/alerts/" + ofA.fingerprint());
    paths.add("/notebooks/" + ofA.notebook());
    awaitShownToA(TEXT, paths);
    awaitShownToA(
        NAME,
        List.of(
            API + "/outbox",
            API + "/receivers",
            API + "/noise",
            API + "/rules/evaluations",
            "/receivers",
            API + "/problems",
            "/banner"));
    awaitShownToA(ofA.fingerprint(), List.of(API + "/history/alerts"));
    eventually(() ->
        assertThat(member.user("root").get("/api/v2/alerts?filter=alertname%3DbetaTarget"))
            .containsPattern("inhibitedBy\":\\[\""));
  }

  private void awaitShownToA(String marker, List<String> paths) throws Throwable {
    var missing = new TreeSet<>(paths);
    eventually(() -> {
      for (String path : List.copyOf(missing)) {
        if (a.get(path).contains(marker)) {
          missing.remove(path);
        }
      }
      assertThat(missing).as("routes that do not show %s to its owner", marker).isEmpty();
    });
  }

  /// What A can see of its things, without what changes by itself.
  private Map<String, Object> stateOfA() throws Exception {
    var state = new TreeMap<String, Object>();
    JsonNode alerts = a.json("/api/v2/alerts");
    for (String part : List.of("labels", "annotations", "status", "startsAt")) {
      state.put("alerts " + part, alerts.findValues(part));
    }
    state.put(
        "silences",
        a.json("/api/v2/silences")
            .valueStream()
            .filter(each -> !each.path("annotations").has("recurring_silence"))
            .toList());
    state.put(
        "recurring",
        a.json(API + "/recurring-silences")
            .valueStream()
            .map(each -> ((ObjectNode) each).without("upcoming"))
            .toList());
    for (String part : List.of("id", "state", "attempts")) {
      state.put("outbox " + part, a.json(API + "/outbox").findValues(part));
    }
    for (String path :
        List.of(
            API + "/acks",
            API + "/notes",
            API + "/pages",
            API + "/inbox",
            GROUPS,
            "/mimir/api/v1/alerts",
            "/api/v2/status",
            "/api/v1/metadata",
            "/api/v1/label/__name__/values",
            "/api/v1/label/note/values")) {
      state.put(path, a.get(path));
    }
    state.put("replays", a.json(API + "/replay").findValues("id"));
    state.put("notebook", notebookVersion());
    state.put("notifications", member.notificationsOfA());
    return state;
  }

  private String notebookVersion() throws Exception {
    String version =
        a.get("/notebooks/" + NOTEBOOK)
            .replaceFirst("(?s).*name=\"version\" value=\"(\\w*).*", "$1");
    assertThat(version).hasSize(64);
    return version;
  }

  /// The operation's example, and variants in which one parameter or field names something.
  private static List<Call> calls(Operation operation, Things things) {
    var calls = new ArrayList<Call>();
    String method = operation.method();
    String type = operation.bodyType();
    String query = operation.exampleQuery();
    String body = operation.exampleBody();
    var parameters = new TreeSet<>(operation.node().path("parameters").findValuesAsText("name"));
    if (!operation.pathParameters().isEmpty()) {
      for (String value : things.pathValues()) {
        calls.add(
            new Call(
                method,
                operation.path().replaceAll("\\{\\w+}", encode(value)) + "?" + query,
                type,
                body));
      }
      return calls;
    }
    if (operation.tag().equals("Console") && method.equals("GET")) {
      parameters.addAll(CONSOLE_PARAMETERS);
    }
    String path = operation.path() + "?";
    calls.add(new Call(method, path + query, type, body));
    for (String parameter : parameters) {
      for (String value : things.valuesOf(parameter)) {
        calls.add(new Call(method, path + with(query, parameter, value), type, body));
      }
    }
    if (type.equals(ExampleMember.FORM)) {
      for (var property : operation.body().at("/schema/properties").properties()) {
        for (String value : things.valuesOf(property.getKey())) {
          calls.add(new Call(method, path + query, type, with(body, property.getKey(), value)));
        }
      }
    }
    return calls;
  }

  /// Sets one field of a query string or form.
  private static String with(String fields, String name, String value) {
    String start = encode(name) + "=";
    return Stream.concat(
            Stream.of(fields.split("&", -1))
                .filter(each -> !each.isEmpty() && !each.startsWith(start)),
            Stream.of(start + encode(value)))
        .collect(Collectors.joining("&"));
  }

  /// Changes whose target is in the body, where the description does not say what it means.
  private List<Call> changesOf(Things ofA) throws Exception {
    String version = "version=" + notebookVersion();
    String receiver = "name=" + encode(ofA.receiver());
    String matchers =
        "'matchers':[{'name':'team','value':'%s','isRegex':true}],'comment':'c','createdBy':'b','startsAt':'2020-01-01T00:00:00Z','endsAt':'2100-01-01T00:00:00Z'";
    String schedule = "'comment':'c','replace':true,'timeIntervals':[{'weekdays':['friday']}]";
    return List.of(
        json(
            "/api/v2/alerts",
            "[{'labels':{'alertname':'%1$sDown','team':'%1$s'}}]".formatted(NAME)),
        json("/api/v2/silences", "{" + matchers.formatted(NAME) + "}"),
        json("/api/v2/silences", "{" + matchers.formatted(".+") + "}"),
        json(
            "/api/v2/silences",
            "{'id':'" + ofA.silence() + "'," + matchers.formatted("beta") + "}"),
        json(API + "/acks", "{'fingerprint':'" + ofA.fingerprint() + "'}"),
        json(API + "/acks", "{'matchers':['team=~.+']}"),
        json(API + "/acks", "{'matchers':['team=~.+'],'group':true}"),
        json(API + "/notes", "{'matchers':['team=~.+'],'group':true,'text':'x'}"),
        json(API + "/notes", "{'fingerprint':'" + ofA.fingerprint() + "','text':'x'}"),
        json(API + "/recurring-silences", "{'name':'nightly','matchers':['x=y']," + schedule + "}"),
        json(
            API + "/recurring-silences",
            "{'name':'" + ofA.recurring() + "','matchers':['x=y']," + schedule + "}"),
        json(
            API + "/recurring-silences",
            "{'name':'other','matchers':['team=" + NAME + "']," + schedule + "}"),
        json(API + "/inbox", "{'alerts':[{'labels':{'team':'" + NAME + "'}}]}"),
        json(
            "/api/v1/otlp/v1/metrics",
"""
{'resourceMetrics':[{'scopeMetrics':[{'metrics':[{'name':'planted','gauge':{'dataPoints':[{
 'asDouble':1,'timeUnixNano':'%d000000','attributes':[{'key':'team','value':{'stringValue':'%s'}}]}]}}]}]}]}
"""
                .formatted(Instant.now().toEpochMilli(), NAME)),
        form("/notebooks/" + NOTEBOOK, version + "&title=taken"),
        form("/notebooks/" + NOTEBOOK, "title=taken"),
        form("/notebooks/" + NOTEBOOK + "/delete", version),
        form("/alerts/selected/acknowledgement", "alert=" + ofA.fingerprint()),
        form("/receiver", receiver + "&do=test"),
        form(
            "/receiver",
            "name=beta%2Fb-routes%2Fhook&do=render&template=%7B%7B.%7D%7D&group="
                + encode(ofA.group())),
        new Call(
            "POST", API + "/template/render?group=" + encode(ofA.group()), "text/plain", "{{ . }}"),
        new Call("POST", API + "/outbox/retry", "", ""));
  }

  private static Call json(String path, String body) {
    return new Call("POST", path, ExampleMember.JSON, body.replace('\'', '"'));
  }

  private static Call form(String path, String body) {
    return new Call("POST", path, ExampleMember.FORM, body);
  }

  private void checkWithNamesOfA(Operation operation, Things ofA) throws Exception {
    String id = "cccccccc-0000-0000-0000-000000000001";
    var madeUp =
        new Things(
            "gamma",
            "0123456789abcdef",
            id,
            "gamma.nightly",
            id,
            "0123456789abcdef",
            ofA.group().replace(NAME, "gamma"),
            "gamma/hook",
            id,
            "gamma.yml");
    List<Call> real = calls(operation, ofA);
    List<Call> control = calls(operation, madeUp);
    for (int i = 0; i < real.size(); i++) {
      Call call = real.get(i);
      if (!call.equals(control.get(i))) {
        int status = check(operation, call, List.of(TEXT));
        var absent = call.method().equals("GET") ? control.get(i).send(b) : null;
        if (absent != null && status != absent.statusCode()) {
          failures.add(
              "%s shows by its status %d that something exists; otherwise it is %d: %s"
                  .formatted(call, status, absent.statusCode(), absent.body()));
        }
      }
    }
  }

  private int check(Operation operation, Call call, List<String> secrets) throws Exception {
    HttpResponse<String> response = call.send(b);
    reveal(call, response, secrets);
    boolean refuses = scoping.get(operation.toString()).orElse(Scoping.REFUSED) == Scoping.REFUSED;
    boolean refused =
        response.statusCode() == 403 && response.body().contains("concerns all teams");
    if (response.statusCode() == 500 || refuses != refused) {
      failures.add(
          "%s responds with %d: %.200s".formatted(call, response.statusCode(), response.body()));
    }
    return response.statusCode();
  }

  private void reveal(Call call, HttpResponse<String> response, List<String> secrets) {
    String text = response.headers().map() + response.body();
    for (String secret : secrets) {
      int at = text.toLowerCase(Locale.ROOT).indexOf(secret);
      if (at >= 0) {
        failures.add(
            call
                + " reveals "
                + text.substring(Math.max(0, at - 80), Math.min(text.length(), at + 80)));
      }
    }
  }
}
