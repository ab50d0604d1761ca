package tocsin.jira;

import tocsin.http.Answer;
import tocsin.http.Answers;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.GroupHash;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.Provider;
import tocsin.integration.Renderer;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.jira.JiraSettings.Transitions;
import tocsin.notify.Delivery;
import tocsin.notify.Delivery.Delivered;
import tocsin.notify.Delivery.Reason;
import tocsin.notify.Delivery.Refused;
import tocsin.notify.Delivery.TryLater;
import tocsin.notify.Notification;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Maintains one issue for each group, identified by a label with the group's hash. The issue is
/// created, updated, resolved and reopened as the group changes.
record Jira(HttpSender sender, JiraSettings settings) implements Provider {
    /// The fields that place an issue, restrict access to it and let it be found again.
    private static final Set<String> ESSENTIAL =
            Set.of("project", "issuetype", "summary", "labels", "security");

    private static final Map<String, String> HEADERS =
            Map.of("Content-Type", "application/json", "Accept-Language", "en");

    /// An existing issue and its status category.
    private record Issue(String key, String category) {}

    /// Ends the attempt early with a result.
    private static final class AttemptFailedException extends IOException {
        private static final long serialVersionUID = 1L;

        private final transient Delivery delivery;

        private AttemptFailedException(Delivery delivery) {
            this.delivery = delivery;
        }
    }

    @Override
    public Delivery send(Notification notification, Renderer render)
            throws WordingException, IOException, InterruptedException {
        try {
            return synchronize(notification, render);
        } catch (AttemptFailedException stopped) {
            return stopped.delivery;
        }
    }

    private Delivery synchronize(Notification notification, Renderer render)
            throws WordingException, IOException, InterruptedException {
        var fields = new IssueFields(settings, render);
        boolean firing = notification.isFiring();
        Optional<Issue> issue = find(notification, render);
        if (issue.isEmpty()) {
            if (!firing) {
                return new Delivered(Map.of(), "no issue to resolve");
            }
            Answer response =
                    write("POST", "/issue", fields.build(label(notification), false), render);
            return new Delivered(
                    Map.of(), "created " + Json.text(Json.object(response.body()), "key"));
        }
        String key = issue.get().key();
        write(
                "PUT",
                "/issue/" + Urls.segment(key),
                fields.build(label(notification), true),
                render);
        boolean done = issue.get().category().equals("done");
        Transitions transitions = settings.transitions();
        String transition = "";
        if (firing && done) {
            transition = transitions.reopen();
        } else if (!firing && !done) {
            transition = transitions.resolve();
        }
        if (!transition.isEmpty()) {
            transition(key, transition);
        }
        return new Delivered(Map.of(), "updated " + key);
    }

    /// Writes an issue. If Jira rejects optional fields, repeats the request once without them.
    private Answer write(String method, String path, JsonObject fields, Renderer render)
            throws IOException, InterruptedException {
        Answer response = exchange(method, path, Json.encode(Map.of("fields", fields.map())));
        Map<String, Object> errors = Json.object(Json.object(response.body()).get("errors"));
        if (response.status() == 400
                && Collections.disjoint(errors.keySet(), ESSENTIAL)
                && fields.map().keySet().removeAll(errors.keySet())) {
            render.report(Cause.INVALID_CONTENT, "Jira rejected these fields: " + errors);
            return call(method, path, Json.encode(Map.of("fields", fields.map())));
        }
        return requireSuccess(response);
    }

    private Answer call(String method, String path, byte[] body)
            throws IOException, InterruptedException {
        return requireSuccess(exchange(method, path, body));
    }

    private Answer exchange(String method, String path, byte[] body)
            throws IOException, InterruptedException {
        return sender.send(
                new Request(
                        method, URI.create(settings.api() + path), body, HEADERS, Duration.ZERO));
    }

    private static Answer requireSuccess(Answer response) throws AttemptFailedException {
        if (!response.isSuccess()) {
            throw new AttemptFailedException(Answers.judge(response));
        }
        return response;
    }

    private Optional<Issue> find(Notification notification, Renderer render)
            throws WordingException, IOException, InterruptedException {
        byte[] body =
                new JsonObject()
                        .with("fields", List.of("status"))
                        .with("jql", query(notification, render.exact(settings.project()).strip()))
                        .with("maxResults", 2)
                        .bytes();
        Answer response;
        if (settings.isCloud()) {
            String api = settings.api().toString();
            String v3 = api.replace("/rest/api/2", "/rest/api/3");
            response = new Jira(sender, at(v3)).call("POST", "/search/jql", body);
        } else {
            response = call("POST", "/search", body);
        }
        if (!(Json.object(response.text()).get("issues") instanceof List<?> issues)) {
            // Creating an issue without a search result could duplicate one.
            throw new AttemptFailedException(
                    new TryLater(Duration.ZERO, Reason.OTHER, "invalid search response from Jira"));
        }
        if (!issues.isEmpty()) {
            Map<String, Object> first = Json.object(issues.getFirst());
            Map<String, Object> status =
                    Json.object(Json.object(first.get("fields")).get("status"));
            return Optional.of(
                    new Issue(
                            Json.text(first, "key"),
                            Json.text(Json.object(status.get("statusCategory")), "key")));
        }
        return Optional.empty();
    }

    private JiraSettings at(String api) {
        return new JiraSettings(
                URI.create(api),
                settings.flavour(),
                settings.project(),
                settings.issueType(),
                settings.summary(),
                settings.description(),
                settings.labels(),
                settings.priority(),
                settings.transitions(),
                settings.fields());
    }

    private String query(Notification notification, String project) {
        var jql = new StringBuilder();
        Transitions transitions = settings.transitions();
        if (!transitions.wontFix().isEmpty()) {
            jql.append("(resolution is EMPTY or resolution != ")
                    .append(quoted(transitions.wontFix()))
                    .append(") and ");
        }
        long minutes = transitions.reopenDuration().toMinutes();
        if (notification.isFiring() && !transitions.reopen().isEmpty() && minutes > 0) {
            jql.append("(resolutiondate is EMPTY OR resolutiondate >= -")
                    .append(minutes)
                    .append("m) and ");
        } else {
            jql.append("statusCategory != Done and ");
        }
        return jql.append("project=")
                .append(quoted(project))
                .append(" and labels=")
                .append(quoted(label(notification)))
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
                                            Character.isISOControl(c)
                                                    ? "\\u%04x".formatted(c)
                                                    : Character.toString(c);
                                }));
        return literal.append('"').toString();
    }

    private static String label(Notification notification) {
        return "ALERT{" + GroupHash.of(notification) + "}";
    }

    private void transition(String key, String transition)
            throws IOException, InterruptedException {
        String path = "/issue/" + Urls.segment(key) + "/transitions";
        Answer response = call("GET", path, new byte[0]);
        Object all = Json.object(response.text()).get("transitions");
        for (Object each : all instanceof List<?> list ? list : List.of()) {
            Map<String, Object> found = Json.object(each);
            if (Json.text(found, "name").equals(transition)) {
                String body =
                        "{\"transition\":{\"id\":\""
                                + Json.text(found, "id").replaceAll("[^0-9A-Za-z-]", "")
                                + "\"}}\n";
                call("POST", path, body.getBytes(StandardCharsets.UTF_8));
                return;
            }
        }
        throw new AttemptFailedException(
                new Refused(
                        Reason.CLIENT_ERROR,
                        "can't find transition " + transition + " for issue " + key));
    }
}
