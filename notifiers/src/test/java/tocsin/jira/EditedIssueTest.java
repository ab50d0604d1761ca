package tocsin.jira;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.GroupHash;
import tocsin.integration.Json;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult.Delivered;

/// Against a Jira with one issue, which people edit between notifications. Each notification has a
/// new notifier, as after a restart or on another member.
final class EditedIssueTest {
  private static final String GROUP = "ALERT{" + GroupHash.of(Fixtures.notification()) + "}";
  private static final String FIRST =
      "priority: Low, labels: [a, b], fields: {assignee: {name: team}}";
  private static final String RAISED = FIRST.replace("Low", "High");

  private final Sink jira = new Sink(this::respond);
  private final Map<String, Object> fields = new ConcurrentHashMap<>();
  private final Set<Object> labels = ConcurrentHashMap.newKeySet();
  private final Map<String, Object> properties = new ConcurrentHashMap<>();
  private volatile Optional<Sink.Reply> refusalOfProperties = Optional.empty();
  private volatile String status = "new";
  private volatile String rejected = "";
  private Map<String, String> logged = Map.of();
  private String reported = "";

  @AfterEach
  void close() {
    jira.close();
  }

  private void respond(Socket socket, Sink sink) throws IOException, InterruptedException {
    reply(sink.requests().getLast()).to(socket, sink);
  }

  private Sink.Reply reply(Sink.Request request) {
    String issue =
        "{\"id\":\"7\",\"key\":\"P-1\",\"fields\":{\"status\":{\"statusCategory\":{\"key\":\"%s\"}}}}"
            .formatted(status);
    if (request.target().contains("/search")) {
      if (request.json().containsKey("properties")) {
        return Sink.json(400, "{}");
      }
      return Sink.json(200, "{\"issues\":[" + (labels.contains(GROUP) ? issue : "") + "]}");
    }
    if (request.target().endsWith("/transitions")) {
      status = "new";
      return Sink.json(200, "{\"transitions\":[{\"id\":\"5\",\"name\":\"Reopen\"}]}");
    }
    if (request.method().equals("GET")) {
      return request.target().contains("/P-1") ? read(request, issue) : Sink.json(404, "{}");
    }
    Map<String, Object> written = Json.object(request.json().get("fields"));
    if (written.containsKey(rejected)) {
      return Sink.json(400, "{\"errors\":{\"" + rejected + "\":\"cannot be set\"}}");
    }
    if (request.json().get("properties") instanceof List<?> all) {
      if (refusalOfProperties.isPresent()) {
        return refusalOfProperties.get();
      }
      for (Object each : all) {
        properties.put(Json.text(Json.object(each), "key"), Json.object(each).get("value"));
      }
    }
    fields.putAll(written);
    if (written.get("labels") instanceof List<?> all) {
      labels.clear();
      labels.addAll(all);
    }
    if (Json.object(request.json().get("update")).get("labels") instanceof List<?> edits) {
      edits.forEach(edit -> Json.object(edit).forEach(this::editLabel));
    }
    return Sink.json(200, issue);
  }

  private Sink.Reply read(Sink.Request request, String issue) {
    Map<String, Object> whole = Json.object(issue);
    if (request.target().contains("properties=tocsin.sent")) {
      whole.put("properties", properties);
    }
    return Sink.json(200, new String(Json.encode(whole), UTF_8));
  }

  private void editLabel(String verb, Object label) {
    switch (verb) {
      case "add" -> labels.add(label);
      case "remove" -> labels.remove(label);
      default -> throw new AssertionError(verb);
    }
  }

  private void fire(String settings) throws InterruptedException {
    var notifier =
        Fixtures.read(
            new JiraKind(),
            Map.of("jira_api_url", jira.url() + "/rest/api/2"),
            "{project: P, issue_type: Bug, summary: alert, reopen_transition: Reopen,"
                + " reopen_duration: 1h, "
                + settings
                + "}");
    var request = SendRequest.first(Fixtures.notification(logged, Fixtures.firing("a")));
    logged = ((Delivered) notifier.send(request)).receiverData();
    reported = Fixtures.degradations(notifier);
  }

  private void triage() {
    fields.put("summary", "edited");
    fields.put("issuetype", Map.of("name", "Incident"));
    fields.put("priority", Map.of("name", "Blocker"));
    fields.put("assignee", Map.of("name", "ana"));
    labels.add("triaged");
    labels.remove("b");
  }

  private String name(String field) {
    return Json.text(Json.object(fields.get(field)), "name");
  }

  private void assertTriaged() {
    assertThat(List.of(name("issuetype"), name("priority"), name("assignee")))
        .containsExactly("Incident", "Blocker", "ana");
    assertThat(labels).containsExactlyInAnyOrder(GROUP, "a", "triaged");
    assertThat(fields).containsEntry("summary", "alert");
  }

  @Test
  void anUpdateKeepsWhatPeopleHaveSet() throws InterruptedException {
    fire(FIRST);
    triage();
    fire(FIRST);
    fire(FIRST);
    assertTriaged();
  }

  @Test
  void aChangedFieldIsSentOnce() throws InterruptedException {
    fire(FIRST);
    triage();
    fire(RAISED);
    assertThat(name("priority")).isEqualTo("High");
    assertThat(name("assignee")).isEqualTo("ana");
    triage();
    fire(RAISED);
    assertTriaged();
  }

  @Test
  void changedLabelsReplaceOnlyTocsinsOwn() throws InterruptedException {
    fire(FIRST);
    triage();
    labels.remove(GROUP);
    fire(FIRST.replace("[a, b]", "[b, c]"));
    assertThat(labels).containsExactlyInAnyOrder(GROUP, "c", "triaged");
  }

  @Test
  void labelsAmongTheFieldsJoinTheOthers() throws InterruptedException {
    fire("labels: [a], fields: {labels: [b, '']}");
    assertThat(labels).containsExactlyInAnyOrder(GROUP, "a", "b");
    labels.add("triaged");
    fire("labels: [a], fields: {labels: [c]}");
    assertThat(labels).containsExactlyInAnyOrder(GROUP, "a", "c", "triaged");
  }

  /// An expired entry, an entry of 0.9.0, and an entry for another issue of the group.
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{}",
        "{\"issueId\":\"7\",\"issueKey\":\"P-1\"}",
        "{\"issueId\":\"8\",\"issueKey\":\"P-2\",\"sentLabels\":\"triaged\"}"
      })
  void anIssueWithAnUnknownPastGetsOnlyLaterChanges(String entry) throws InterruptedException {
    fire(FIRST);
    triage();
    var data = new HashMap<String, String>();
    Json.object(entry).forEach((key, value) -> data.put(key, (String) value));
    logged = data;
    properties.clear();
    fire(RAISED);
    fire(RAISED);
    assertTriaged();
    fire(FIRST);
    assertThat(name("priority")).isEqualTo("Low");
  }

  @Test
  void aReopenedIssueKeepsWhatPeopleHaveSet() throws InterruptedException {
    fire(FIRST);
    triage();
    status = "done";
    logged = Map.of();
    fire(FIRST);
    assertThat(status).isEqualTo("new");
    assertTriaged();
  }

  @ParameterizedTest
  @CsvSource({"done,cloud", "done,datacenter", "new,cloud", "new,datacenter"})
  void aGroupThatFiresAgainSendsWhatHasChanged(String category, String type)
      throws InterruptedException {
    String api = ", api_type: " + type;
    fire(FIRST + api);
    triage();
    status = category;
    logged = Map.of();
    fire(RAISED.replace("[a, b]", "[b, c]") + api);
    assertThat(List.of(name("priority"), name("assignee"))).containsExactly("High", "ana");
    assertThat(labels).containsExactlyInAnyOrder(GROUP, "c", "triaged");
    logged = Map.of();
    fire(FIRST + api);
    assertThat(name("priority")).isEqualTo("Low");
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", "{\"tocsin.sent\":[1]}", "{\"tocsin.sent\":{\"sentLabels\":1}}"})
  void aReopeningWithoutARecordSetsOnlyThePriority(String stored) throws InterruptedException {
    fire(FIRST);
    triage();
    status = "done";
    logged = Map.of();
    properties.clear();
    properties.putAll(Json.object(stored));
    fire(RAISED);
    assertThat(name("priority")).isEqualTo("High");
    fields.put("priority", Map.of("name", "Blocker"));
    assertTriaged();
  }

  @Test
  void theLogWinsOverThePropertyAndSavesReadingIt() throws InterruptedException {
    fire(FIRST);
    var stale = Map.copyOf(properties);
    fire(RAISED);
    properties.putAll(stale);
    triage();
    fire(RAISED);
    assertTriaged();
    assertThat(jira.requests())
        .extracting(Sink.Request::method)
        .containsExactly("POST", "POST", "POST", "PUT", "POST", "PUT");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "400|{\"errorMessages\":[\"Unrecognized field properties\"]}",
        "400|{\"errors\":{\"properties\":\"invalid\"}}",
        "403|{}"
      })
  void aJiraThatRefusesPropertiesGetsTheIssue(int code, String body) throws InterruptedException {
    refusalOfProperties = Optional.of(Sink.json(code, body));
    rejected = "assignee";
    fire(FIRST);
    assertThat(name("priority")).isEqualTo("Low");
    fire(RAISED);
    assertThat(name("priority")).isEqualTo("High");
    assertThat(reported).contains("Jira rejected the property tocsin.sent");
  }

  @Test
  void thePropertyLacksAChangeThatJiraRejected() throws InterruptedException {
    fire(FIRST);
    rejected = "priority";
    fire(RAISED);
    rejected = "";
    logged = Map.of();
    fire(RAISED);
    assertThat(name("priority")).isEqualTo("High");
  }

  @Test
  void aFieldWhoseTemplateFailedOnceIsNotSentAgain() throws InterruptedException {
    fire(FIRST);
    triage();
    fire(FIRST.replace("team", "'{{ fail }}'"));
    fire(FIRST);
    assertTriaged();
  }

  /// Jira rejects only the priority, or the whole edit.
  @ParameterizedTest
  @ValueSource(strings = {"priority", "summary"})
  void aChangeThatJiraRejectedIsSentAgain(String field) throws InterruptedException {
    fire(FIRST);
    status = "done";
    rejected = field;
    fire(RAISED);
    assertThat(name("priority")).isEqualTo("Low");
    rejected = "";
    fire(RAISED);
    assertThat(name("priority")).isEqualTo("High");
  }
}
