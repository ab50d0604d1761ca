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
import tocsin.jira.IssueFields.Rendered;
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
  public boolean replacesMessages() {
    return true;
  }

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
      return create(fields.build(label, false), render);
    }
    Issue issue = issues.getFirst();
    Transitions transitions = settings.transitions();
    boolean reopens = notification.isFiring() && issue.done();
    boolean resolves = !notification.isFiring() && !transitions.resolve().isEmpty();
    Rendered rendered = fields.build(label, true);
    SentFields sent = SentFields.before(issue, notification.receiverData(), rendered);
    try {
      sent = update(issue, rendered, sent, label, render);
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
    return new Delivered(sent.receiverData(), "updated " + issue.key());
  }

  private JiraApi api() {
    return new JiraApi(sender, settings.api().toString());
  }

  private SendResult create(Rendered rendered, Renderer render)
      throws IOException, InterruptedException {
    rendered.fields().put("labels", rendered.labels());
    HttpResponse response =
        write("POST", "/issue", rendered, Map.of(), new SentFields(Map.of()), render);
    Issue issue = Issue.of(Json.object(response.body()));
    return new Delivered(SentFields.of(issue, rendered).receiverData(), "created " + issue.key());
  }

  /// Writes what has changed since `sent`, and returns the new state.
  private SentFields update(
      Issue issue, Rendered rendered, SentFields sent, String label, Renderer render)
      throws IOException, InterruptedException {
    rendered.fields().entrySet().removeIf(field -> sent.has(field.getKey(), field.getValue()));
    Map<String, ?> edits = Map.of("labels", sent.labelEdits(rendered.labels(), label));
    write("PUT", issue.path(), rendered, edits, sent, render);
    return sent.after(rendered);
  }

  /// Writes an issue and its property. Repeats the request without the optional fields that Jira
  /// rejects, which it removes from `rendered`, or without the property if Jira names no field.
  private HttpResponse write(
      String method,
      String path,
      Rendered rendered,
      Map<String, ?> edits,
      SentFields before,
      Renderer render)
      throws IOException, InterruptedException {
    Map<String, String> sent = before.after(rendered).receiverData();
    JsonObject body = new JsonObject().with("fields", rendered.fields()).some("update", edits);
    body.with("properties", List.of(Map.of("key", SentFields.PROPERTY, "value", sent)));
    HttpResponse response = api().exchange(method, path, body.bytes());
    Map<String, Object> errors = Json.object(Json.object(response.body()).get("errors"));
    boolean namesField = !Set.of("properties").containsAll(errors.keySet());
    if ((response.status() == 400 || response.status() == 403) && !namesField) {
      body.map().remove("properties");
      response = api().exchange(method, path, body.bytes());
      errors = Json.object(Json.object(response.body()).get("errors"));
      if (response.isSuccess()) {
        render.report(Cause.INVALID_CONTENT, "Jira rejected the property " + SentFields.PROPERTY);
      }
    }
    if (response.status() == 400
        && Collections.disjoint(errors.keySet(), ESSENTIAL)
        && rendered.fields().keySet().removeAll(errors.keySet())) {
      render.report(Cause.INVALID_CONTENT, "Jira rejected these fields: " + errors);
      return write(method, path, rendered, edits, before, render);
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
