package tocsin.jira;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Retryable;

/// Against a Jira whose search shows the issues as they were at the last [#index].
final class LaggingJiraTest {
  private final Sink jira = new Sink(this::respond);

  /// The status category of each issue.
  private final List<String> issues = new CopyOnWriteArrayList<>();

  private volatile List<String> indexed = List.of();
  private volatile boolean tokenExpired;

  @AfterEach
  void close() {
    jira.close();
  }

  private void index() {
    indexed = List.copyOf(issues);
  }

  private static String issue(int number, String category) {
    return "{\"id\":\"%d\",\"key\":\"P-%d\",\"fields\":{\"status\":{\"statusCategory\":{\"key\":\"%s\"}}}}"
        .formatted(number, number, category);
  }

  private void respond(Socket socket, Sink sink) throws IOException, InterruptedException {
    reply(sink.requests().getLast()).to(socket, sink);
  }

  private Sink.Reply reply(Sink.Request request) {
    String target = request.target();
    if (tokenExpired) {
      return Sink.reply(
          target.contains("/search") ? 200 : 404,
          "X-Seraph-LoginReason: AUTHENTICATED_FAILED\r\n",
          "{\"issues\":[]}");
    }
    if (target.contains("/search")) {
      return Sink.json(
          200,
          IntStream.range(0, indexed.size())
              .filter(i -> indexed.get(i).equals("new"))
              .mapToObj(i -> issue(i, "new"))
              .collect(Collectors.joining(",", "{\"issues\":[", "]}")));
    }
    if (target.endsWith("/issue")) {
      issues.add("new");
      return Sink.json(201, issue(issues.size() - 1, "new"));
    }
    int number = Integer.parseInt(target.replaceAll(".*P-(\\d+).*", "$1"));
    if (number >= issues.size()) {
      return Sink.json(404, "{}");
    }
    if (!target.endsWith("/transitions")) {
      return Sink.json(200, issue(number, issues.get(number)));
    }
    if (request.method().equals("POST")) {
      issues.set(number, "done");
    }
    return Sink.json(200, "{\"transitions\":[{\"id\":\"6\",\"name\":\"Done\"}]}");
  }

  private Notifier notifier(String type) {
    return Fixtures.read(
        new JiraKind(),
        Map.of("jira_api_url", jira.url() + "/rest/api/2"),
        "{project: P, issue_type: Bug, resolve_transition: Done, api_type: " + type + "}");
  }

  private Map<String, String> fire(String type, Map<String, String> data)
      throws InterruptedException {
    return ((Delivered)
            notifier(type)
                .send(SendRequest.first(Fixtures.notification(data, Fixtures.firing("a")))))
        .receiverData();
  }

  private SendResult resolve(String type, Map<String, String> data) throws InterruptedException {
    return notifier(type)
        .send(SendRequest.first(Fixtures.notification(data, Fixtures.resolved("a"))));
  }

  @ParameterizedTest
  @ValueSource(strings = {"cloud", "datacenter"})
  void aNewIssueIsUpdatedAndResolvedBeforeTheSearchFindsIt(String type)
      throws InterruptedException {
    resolve(type, fire(type, fire(type, Map.of())));
    assertThat(issues).containsExactly("done");
  }

  @Test
  void aGroupThatFiresAgainGetsAnIssueThoughTheSearchShowsTheLastAsOpen()
      throws InterruptedException {
    Map<String, String> data = fire("cloud", Map.of());
    index();
    resolve("cloud", data);
    fire("cloud", Map.of());
    assertThat(issues).containsExactly("done", "new");
  }

  @Test
  void anIssueWhoseCreationWasRepeatedIsResolvedToo() throws InterruptedException {
    fire("cloud", Map.of());
    Map<String, String> second = fire("cloud", Map.of());
    indexed = List.of("new");
    resolve("cloud", second);
    assertThat(issues).containsExactly("done", "done");
  }

  @Test
  void aDeletedIssueNeedsNoResolution() throws InterruptedException {
    Map<String, String> data = fire("cloud", Map.of());
    issues.clear();
    assertThat(resolve("cloud", data)).isEqualTo(new Delivered(Map.of(), "no issue to resolve"));
  }

  @Test
  void anExpiredTokenIsAnErrorThatIsRetried() throws InterruptedException {
    fire("cloud", Map.of());
    index();
    tokenExpired = true;
    assertThat(resolve("cloud", Map.of()))
        .isInstanceOfSatisfying(
            Retryable.class,
            later -> assertThat(later.reason()).isEqualTo(FailureReason.AUTH_ERROR));
    tokenExpired = false;
    resolve("cloud", Map.of());
    assertThat(issues).containsExactly("done");
  }
}
