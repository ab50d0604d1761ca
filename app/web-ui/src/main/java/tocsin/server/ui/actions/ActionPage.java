package tocsin.server.ui.actions;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.config.web.Grant;
import tocsin.config.web.Role;
import tocsin.duration.DurationText;
import tocsin.integration.AlertReference;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.alerts.AlertRow;
import tocsin.server.ui.alerts.Snapshots;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Message;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.TeamNarrowing;

import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/// The confirmation page behind the links in a mail. Mail scanners open links, so only its form
/// changes anything.
@Path("/actions/{action: acknowledge|silence}")
@Scoped(Scoping.CONFINED)
@TeamNarrowing.Exempt
public final class ActionPage {
    private static final String SILENCE = "silence";
    private static final int MAX_TEXT = 4_096;
    private static final int MAX_ROWS = 100;

    private final MessageActions actions;
    private final Snapshots snapshots;
    private final Rendering render;

    public ActionPage(MessageActions actions, Snapshots snapshots, Rendering render) {
        this.actions = actions;
        this.snapshots = snapshots;
        this.render = render;
    }

    record Row(Fingerprint fingerprint, List<AlertRow.Chip> chips) {}

    record Input(String createdBy, String comment, String duration, String problem) {}

    record Model(boolean silences, Input input, List<Row> rows, boolean hasMore) {}

    @GET
    public Response show(
            @PathParam("action") String action, @Context UriInfo uri, @Context HttpHeaders headers)
            throws InterruptedException {
        return form(
                action, new Input("", "", action.equals(SILENCE) ? "2h" : "1d", ""), uri, headers);
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response confirm(
            @PathParam("action") String action,
            MultivaluedMap<String, String> body,
            @Context UriInfo uri,
            @Context HttpHeaders headers)
            throws InterruptedException {
        Optional<AlertReference> alerts = selector(uri);
        if (alerts.isEmpty()) {
            return invalidLink(uri);
        }
        var fields = new Fields(body);
        try {
            var request =
                    new MessageActions.Request(
                            alerts.get(),
                            fields.author(),
                            fields.get("comment"),
                            DurationText.parse(fields.get("duration")));
            validate(request, action);
            MessageActions.Result result =
                    action.equals(SILENCE)
                            ? actions().silence(request)
                            : actions().acknowledge(request);
            return message(
                    result.summary(),
                    "This lasts until " + result.until().truncatedTo(ChronoUnit.SECONDS) + ".",
                    uri,
                    headers);
        } catch (MessageActions.RejectedException | IllegalArgumentException e) {
            return form(
                    action,
                    new Input(
                            fields.author(),
                            fields.get("comment"),
                            fields.get("duration"),
                            String.valueOf(e.getMessage())),
                    uri,
                    headers);
        } finally {
            snapshots.invalidate();
        }
    }

    /// The form lists the alerts that confirming it would change, so it too has the scope in which
    /// the user may edit.
    private MessageActions actions() {
        return actions.within(
                Caller.current()
                        .grant(Role.EDITOR)
                        .map(Grant::scope)
                        .orElseGet(RequestScope::current));
    }

    private static void validate(MessageActions.Request request, String action) {
        if (request.author().isEmpty()) {
            throw new IllegalArgumentException("Enter your name.");
        }
        if (action.equals(SILENCE) && request.comment().isEmpty()) {
            throw new IllegalArgumentException("Enter a comment.");
        }
        if (Math.max(request.author().length(), request.comment().length()) > MAX_TEXT) {
            throw new IllegalArgumentException(
                    "The name and the comment can have at most " + MAX_TEXT + " characters.");
        }
        if (!request.duration().isPositive()) {
            throw new IllegalArgumentException("The duration must be positive, such as 4h.");
        }
    }

    private Response form(String action, Input input, UriInfo uri, HttpHeaders headers)
            throws InterruptedException {
        Optional<AlertReference> selector = selector(uri);
        if (selector.isEmpty()) {
            return invalidLink(uri);
        }
        List<Labels> alerts = actions().firing(selector.get());
        if (alerts.isEmpty()) {
            return message("Nothing to " + action, actions().notFiring(), uri, headers);
        }
        List<Row> rows =
                alerts.stream()
                        .limit(MAX_ROWS)
                        .map(alert ->
                                new Row(alert.fingerprint(), AlertRow.chips(alert, AlertQuery.ALL)))
                        .toList();
        var model = new Model(action.equals(SILENCE), input, rows, alerts.size() > MAX_ROWS);
        String title =
                (model.silences() ? "Silence " : "Acknowledge ")
                        + MessageActions.count(alerts.size());
        return RequestScope.within(
                actions().scope(),
                () ->
                        render.answer(
                                input.problem().isEmpty() ? 200 : 422,
                                Rendering.Page.still("action", title, "Alerts", model),
                                uri,
                                headers));
    }

    private static Optional<AlertReference> selector(UriInfo uri) {
        return AlertReference.parse(Fields.of(uri).get("alerts"));
    }

    private Response invalidLink(UriInfo uri) {
        return render.error(
                400,
                "Alerts",
                "Incomplete link",
                "Copy the whole link from the mail, or find the alerts in the alert list.",
                uri);
    }

    private Response message(String heading, String text, UriInfo uri, HttpHeaders headers) {
        return render.answer(
                200,
                Rendering.Page.still("message", "Alerts", "Alerts", new Message(heading, text)),
                uri,
                headers);
    }
}
