package tocsin.jira;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.GroupHash;
import tocsin.integration.Json;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.Refused;

final class JiraTest {
  private static Notifier notifier(String url) {
    return Fixtures.read(
        new JiraKind(),
        Map.of(),
        "{api_url: '"
            + url
            + "/rest/api/2', project: P, issue_type: Bug, labels: [x], "
            + "reopen_transition: Reopen, resolve_transition: Done, "
            + "reopen_duration: 1h, wont_fix_resolution: Never, "
            + "fields: {customfield_1: '12'}}");
  }

  private static final String HASH = GroupHash.of(Fixtures.notification());

  private static final Sink.Reply NONE = Sink.json(200, "{\"issues\":[]}");

  private static Sink.Reply found(String category) {
    return Sink.json(
        200,
        "{\"issues\":[{\"key\":\"P-1\",\"fields\":{\"status\":{\"statusCategory\":"
            + "{\"key\":\""
            + category
            + "\"}}}}]}");
  }

  private static Sink.Reply read(String category) {
    return Sink.json(
        200, "{\"fields\":{\"status\":{\"statusCategory\":{\"key\":\"" + category + "\"}}}}");
  }

  @Test
  void anIssueIsCreated() throws InterruptedException {
    try (var sink = new Sink(NONE, Sink.json(201, "{\"id\":\"7\",\"key\":\"P-1\"}"))) {
      SendResult delivery =
          notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(((Delivered) delivery).reply()).isEqualTo("created P-1");
      assertThat(((Delivered) delivery).receiverData())
          .containsEntry("issueId", "7")
          .containsEntry("issueKey", "P-1")
          .containsEntry("sentLabels", "ALERT{" + HASH + "} x")
          .containsEntry("sentField.customfield_1", "a1fb50e6c86fae16")
          .containsOnlyKeys(
              "issueId",
              "issueKey",
              "sentLabels",
              "sentField.project",
              "sentField.issuetype",
              "sentField.priority",
              "sentField.customfield_1");
      assertThat(sink.requests().getFirst().target()).isEqualTo("/rest/api/2/search");
      assertThat(sink.requests().getFirst().json())
          .containsEntry(
              "jql",
              "(resolution is EMPTY or resolution != \"Never\") and (resolutiondate"
                  + " is EMPTY OR resolutiondate >= -60m) and project=\"P\" and"
                  + " labels=\"ALERT{"
                  + HASH
                  + "}\" order by status"
                  + " ASC,resolutiondate DESC");
      var record = new HashMap<>(((Delivered) delivery).receiverData());
      record.keySet().removeAll(List.of("issueId", "issueKey"));
      Map<String, Object> body = sink.requests().getLast().json();
      assertThat(body.remove("properties"))
          .isEqualTo(List.of(Map.of("key", "tocsin.sent", "value", record)));
      assertThat(body)
          .isEqualTo(
              Json.object(
                  """
                  {"fields":{"project":{"key":"P"},"issuetype":{"name":"Bug"},
                   "summary":"<jira.default.summary>",
                   "description":"<jira.default.description>",
                   "labels":["ALERT{%s}","x"],
                   "priority":{"name":"<jira.default.priority>"},
                   "customfield_1":12}}
                  """
                      .formatted(HASH)));
    }
  }

  @Test
  void anIssueThatCannotBeEditedIsStillReopened() throws InterruptedException {
    try (var sink =
        new Sink(
            found("done"),
            read("done"),
            Sink.json(400, "{}"),
            Sink.json(400, "{}"),
            Sink.json(200, "{\"transitions\":[{\"id\":\"5\",\"name\":\"Reopen\"}]}"),
            Sink.reply(204, "", ""))) {
      Notifier notifier = notifier(sink.url());
      assertThat(notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOf(Delivered.class);
      assertThat(sink.requests().getLast().body()).contains("transition");
      assertThat(Fixtures.degradations(notifier)).contains("not updated");
    }
  }

  @Test
  void anIssueIsUpdatedAndResolved() throws InterruptedException {
    try (var sink =
        new Sink(
            found("new"),
            Sink.reply(204, "", ""),
            Sink.json(
                200,
                "{\"transitions\":[{\"id\":\"5\",\"name\":\"Reopen\"},"
                    + "{\"id\":\"6\",\"name\":\"Done\"}]}"),
            Sink.reply(204, "", ""))) {
      assertThat(
              notifier(sink.url())
                  .send(
                      SendRequest.first(
                          Fixtures.notification(
                              Map.of("issueKey", "P-1"), Fixtures.resolved("a")))))
          .isInstanceOf(Delivered.class);
      assertThat(sink.requests())
          .extracting(each -> each.method() + " " + each.target())
          .containsExactly(
              "POST /rest/api/2/search",
              "PUT /rest/api/2/issue/P-1",
              "GET /rest/api/2/issue/P-1/transitions",
              "POST /rest/api/2/issue/P-1/transitions");
      assertThat(sink.requests().getLast().body()).isEqualTo("{\"transition\":{\"id\":\"6\"}}\n");
    }
  }

  @Test
  void aMissingTransitionIsReported() throws InterruptedException {
    try (var sink =
        new Sink(
            found("done"),
            read("done"),
            Sink.reply(204, "", ""),
            Sink.json(200, "{\"transitions\":[]}"))) {
      SendResult delivery =
          notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(((Refused) delivery).cause())
          .isEqualTo("can't find transition Reopen for issue P-1");
    }
  }

  @Test
  void resolvingWithoutAnIssueSucceeds() throws InterruptedException {
    try (var sink = new Sink(NONE)) {
      assertThat(
              notifier(sink.url())
                  .send(SendRequest.first(Fixtures.notification(Fixtures.resolved("a")))))
          .isInstanceOf(Delivered.class);
      assertThat(sink.requests()).hasSize(1);
    }
  }

  @Test
  void jiraCloudUsesApiV3AndDocuments() throws InterruptedException {
    try (var sink = new Sink(NONE, Sink.json(201, "{}"))) {
      Fixtures.read(
              new JiraKind(),
              Map.of(),
              "{api_url: '"
                  + sink.url()
                  + "/rest/api/3', api_type: cloud, "
                  + "project: P, issue_type: Bug, description: d}")
          .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.requests().getFirst().target()).isEqualTo("/rest/api/3/search/jql");
      assertThat(sink.requests().getLast().body())
          .contains("\"description\":{\"type\":\"doc\",\"version\":1");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/ex/jira/1a2b/rest/api/2, auto, /ex/jira/1a2b/rest/api/3/search/jql, false",
    "/ex/jira/1a2b/rest/api/3/, auto, /ex/jira/1a2b/rest/api/3/search/jql, true",
    "/ex/jira/1a2b/rest/api/2, datacenter, /ex/jira/1a2b/rest/api/2/search, false",
    "/ex/jira/rest/api/2, auto, /ex/jira/rest/api/2/search, false"
  })
  void theGatewayOfScopedTokensIsJiraCloud(
      String path, String type, String search, boolean hasDocument) throws InterruptedException {
    try (var sink = new Sink(NONE, Sink.json(201, "{}"))) {
      Fixtures.read(
              new JiraKind(),
              Map.of("jira_api_url", sink.url() + path),
              "{project: P, issue_type: Bug, api_type: " + type + "}")
          .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.requests().getFirst().target()).isEqualTo(search);
      assertThat(Json.object(sink.requests().getLast().json().get("fields")).get("description"))
          .isInstanceOf(hasDocument ? Map.class : String.class);
    }
  }

  @Test
  void updatesCanBeDisabledForAField() throws InterruptedException {
    try (var sink = new Sink(found("new"), read("new"), Sink.reply(204, "", ""))) {
      Fixtures.read(
              new JiraKind(),
              Map.of("jira_api_url", sink.url()),
              "{project: P, issue_type: Bug, " + "summary: {template: s, enable_update: false}}")
          .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(Json.object(sink.requests().getLast().json().get("fields")))
          .doesNotContainKey("summary")
          .containsKey("description");
    }
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(Fixtures.problems(new JiraKind(), "{}")).contains("no global Jira Cloud URL set");
    assertThat(Fixtures.problems(new JiraKind(), "{api_url: http://x}"))
        .contains("missing project in jira_config");
    assertThat(Fixtures.problems(new JiraKind(), "{api_url: http://x, project: y}"))
        .contains("missing issue_type in jira_config");
    assertThat(
            Fixtures.problems(
                new JiraKind(), "{api_url: http://x, project: y, issue_type: z, api_type: w}"))
        .contains("unknown api_type on jira_config");
  }
}
