package tocsin.jira;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.http.HttpResponse;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.jira.JiraApi.AttemptFailedException;
import tocsin.jira.JiraSettings.Transitions;
import tocsin.notify.Notification;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Retryable;

/// Finds the issues of a group. Jira's search can lag minutes behind writes, so it may miss a new
/// issue and show a resolved one as open. Reading an issue by its key has no lag.
record IssueFinder(JiraApi api, JiraSettings settings, Notification notification, String label) {
  /// The open issues, and for a firing group also those that it may reopen.
  List<Issue> find(String project) throws IOException, InterruptedException {
    Optional<Issue> remembered = Issue.remembered(notification.receiverData());
    var issues = new ArrayList<Issue>();
    for (Issue found : search(project, remembered)) {
      // A group that fires again remembers nothing. It needs the issue's current status, and its
      // property, which Data Center's search cannot return.
      (found.isSame(remembered) ? Optional.of(found) : read(found))
          .filter(issue -> !issue.done() || mayReopen())
          .ifPresent(issues::add);
    }
    if (remembered.isPresent() && issues.stream().noneMatch(issue -> issue.isSame(remembered))) {
      read(remembered.get()).filter(issue -> !issue.done()).ifPresent(issues::addFirst);
    }
    return issues;
  }

  private boolean mayReopen() {
    Transitions transitions = settings.transitions();
    return notification.isFiring()
        && !transitions.reopen().isEmpty()
        && transitions.reopenDuration().toMinutes() > 0;
  }

  /// Empty if the issue was deleted.
  private Optional<Issue> read(Issue issue) throws IOException, InterruptedException {
    String path = issue.path() + "?fields=status&properties=" + SentFields.PROPERTY;
    HttpResponse response = api.exchange("GET", path, new byte[0]);
    if (response.status() == 404) {
      return Optional.empty();
    }
    Issue current = Issue.of(Json.object(JiraApi.requireSuccess(response).text()));
    return Optional.of(new Issue(issue.id(), issue.key(), current.done(), current.properties()));
  }

  private List<Issue> search(String project, Optional<Issue> remembered)
      throws IOException, InterruptedException {
    var body =
        new JsonObject()
            .with("fields", List.of("status"))
            .with("jql", query(project))
            .with("maxResults", 2);
    HttpResponse response;
    if (settings.isCloud()) {
      remembered
          .map(Issue::id)
          .filter(id -> id.matches("[0-9]{1,18}"))
          .ifPresent(id -> body.with("reconcileIssues", List.of(Long.parseLong(id))));
      response = api.version3().call("POST", "/search/jql", body.bytes());
    } else {
      response = api.call("POST", "/search", body.bytes());
    }
    if (!(Json.object(response.text()).get("issues") instanceof List<?> issues)) {
      // Creating an issue without a search result could duplicate one.
      throw new AttemptFailedException(
          new Retryable(Duration.ZERO, FailureReason.OTHER, "invalid search response from Jira"));
    }
    if (issues.isEmpty()) {
      JiraApi.requireLogin(response);
    }
    return issues.stream().map(each -> Issue.of(Json.object(each))).toList();
  }

  private String query(String project) {
    var jql = new StringBuilder();
    Transitions transitions = settings.transitions();
    if (!transitions.wontFix().isEmpty()) {
      jql.append("(resolution is EMPTY or resolution != ")
          .append(quoted(transitions.wontFix()))
          .append(") and ");
    }
    if (mayReopen()) {
      jql.append("(resolutiondate is EMPTY OR resolutiondate >= -")
          .append(transitions.reopenDuration().toMinutes())
          .append("m) and ");
    } else {
      jql.append("statusCategory != Done and ");
    }
    return jql.append("project=")
        .append(quoted(project))
        .append(" and labels=")
        .append(quoted(label))
        .append(" order by status ASC,resolutiondate DESC")
        .toString();
  }

  /// A JQL string literal, which cannot contain raw control characters.
  private static String quoted(String text) {
    var literal = new StringBuilder("\"");
    text.chars()
        .forEach(c ->
            literal.append(
                switch (c) {
                  case '"', '\\' -> "\\" + (char) c;
                  case '\n' -> "\\n";
                  case '\r' -> "\\r";
                  case '\t' -> "\\t";
                  default ->
                      Character.isISOControl(c) ? "\\u%04x".formatted(c) : Character.toString(c);
                }));
    return literal.append('"').toString();
  }
}
