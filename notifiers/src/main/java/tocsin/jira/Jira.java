package tocsin.jira;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.GroupHash;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.Renderer;
import tocsin.integration.WordingException;
import tocsin.jira.JiraApi.AttemptFailedException;
import tocsin.jira.JiraSettings.Transitions;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;

/// Maintains one issue for each group, identified by a label with the group's hash. The issue is
/// created, updated, resolved and reopened as the group changes.
record Jira(HttpSender sender, JiraSettings settings) implements Previewable {
  /// The fields that place an issue, restrict access to it and let it be found again.
  private static final Set<String> ESSENTIAL =
      Set.of("project", "issuetype", "summary", "labels", "security");

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    return Preview.of(
        render.required(settings.summary().field()), render.text(settings.description().field()));
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws WordingException, IOException, InterruptedException {
    try {
      return synchronize(request.notification(), render);
    } catch (AttemptFailedException stopped) {
      return stopped.delivery();
    }
  }

  private SendResult synchronize(Notification notification, Renderer render)
      throws WordingException, IOException, InterruptedException {
    var fields = new IssueFields(settings, render);
    String label = "ALERT{" + GroupHash.of(notification) + "}";
    List<Issue> issues =
        new IssueFinder(api(), settings, notification, label)
            .find(render.exact(settings.project()).strip());
    if (issues.isEmpty()) {
      if (!notification.isFiring()) {
        return new Delivered(Map.of(), "no issue to resolve");
      }
      Issue created =
          Issue.of(Json.object(write("POST", "/issue", fields.build(label, false), render).body()));
      return new Delivered(created.receiverData(), "created " + created.key());
    }
    Issue issue = issues.getFirst();
    Transitions transitions = settings.transitions();
    boolean reopens = notification.isFiring() && issue.done();
    boolean resolves = !notification.isFiring() && !transitions.resolve().isEmpty();
    try {
      write("PUT", issue.path(), fields.build(label, true), render);
    } catch (AttemptFailedException e) {
      // A workflow can forbid edits, as of closed issues, and still allow the transition.
      if (!(reopens || resolves) || !(e.delivery() instanceof Refused(_, String cause))) {
        throw e;
      }
      render.report(Cause.INVALID_CONTENT, "the issue's text was not updated: " + cause);
    }
    if (reopens) {
      transition(issue, transitions.reopen());
    } else if (resolves) {
      // A creation that timed out, and was repeated, can have left a second issue.
      for (Issue open : issues) {
        transition(open, transitions.resolve());
      }
    }
    return new Delivered(issue.receiverData(), "updated " + issue.key());
  }

  private JiraApi api() {
    return new JiraApi(sender, settings.api().toString());
  }

  /// Writes an issue. If Jira rejects optional fields, repeats the request once without them.
  private HttpResponse write(String method, String path, JsonObject fields, Renderer render)
      throws IOException, InterruptedException {
    HttpResponse response =
        api().exchange(method, path, Json.encode(Map.of("fields", fields.map())));
    Map<String, Object> errors = Json.object(Json.object(response.body()).get("errors"));
    if (response.status() == 400
        && Collections.disjoint(errors.keySet(), ESSENTIAL)
        && fields.map().keySet().removeAll(errors.keySet())) {
      render.report(Cause.INVALID_CONTENT, "Jira rejected these fields: " + errors);
      return api().call(method, path, Json.encode(Map.of("fields", fields.map())));
    }
    return JiraApi.requireSuccess(response);
  }

  private void transition(Issue issue, String transition) throws IOException, InterruptedException {
    String path = issue.path() + "/transitions";
    HttpResponse response = api().call("GET", path, new byte[0]);
    Object all = Json.object(response.text()).get("transitions");
    for (Object each : all instanceof List<?> list ? list : List.of()) {
      Map<String, Object> found = Json.object(each);
      if (Json.text(found, "name").equals(transition)) {
        String body =
            "{\"transition\":{\"id\":\""
                + Json.text(found, "id").replaceAll("[^0-9A-Za-z-]", "")
                + "\"}}\n";
        api().call("POST", path, body.getBytes(StandardCharsets.UTF_8));
        return;
      }
    }
    throw new AttemptFailedException(
        new Refused(
            FailureReason.CLIENT_ERROR,
            "can't find transition " + transition + " for issue " + issue.key()));
  }
}
