package tocsin.server.ui.alerts;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.duration.DurationText;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Fingerprint;
import tocsin.labels.Scope;
import tocsin.server.api.tocsin.AckService;
import tocsin.server.api.tocsin.AckService.Word;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Rendering;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Gatherers;

/// The forms that acknowledge and unacknowledge alerts. The fingerprint `selected` stands for the
/// alerts selected in the list.
@Path("/alerts/{fingerprint}/acknowledgement")
@Scoped(Scoping.CONFINED)
public final class AcksPage {
    private static final String SELECTED = "selected";
    private static final int MAX_ALERTS = 20_000;
    private static final int MAX_TEXT = 4_096;

    /// Concurrent writes share disk syncs and replication round trips.
    private static final int CONCURRENCY = 200;

    private final AckService acks;
    private final AlertFinder finder;
    private final Rendering render;

    public AcksPage(AckService acks, AlertFinder finder, Rendering render) {
        this.acks = acks;
        this.finder = finder;
        this.render = render;
    }

    private interface Change {
        /// Returns false if the alert is not firing.
        boolean apply(Fingerprint alert) throws InterruptedException;
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response acknowledge(
            @PathParam("fingerprint") String target,
            MultivaluedMap<String, String> body,
            @Context UriInfo uri)
            throws InterruptedException {
        var form = new Fields(body);
        String author = form.author();
        if (author.isEmpty()) {
            return render.error(
                    422,
                    "Alerts",
                    "Name required",
                    "Enter your name to acknowledge an alert.",
                    uri);
        }
        if (Math.max(author.length(), form.get("comment").length()) > MAX_TEXT) {
            return render.error(
                    422,
                    "Alerts",
                    "Text too long",
                    "The name and the comment can have at most " + MAX_TEXT + " characters.",
                    uri);
        }
        Word ack;
        try {
            ack = new Word(author, form.get("comment"), duration(form.get("duration")));
        } catch (IllegalArgumentException e) {
            return render.error(
                    422, "Alerts", "Invalid duration", String.valueOf(e.getMessage()), uri);
        }
        return change(target, form, uri, alert -> acks.acknowledge(alert, ack).isPresent());
    }

    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    @Path("end")
    public Response unacknowledge(
            @PathParam("fingerprint") String target,
            MultivaluedMap<String, String> body,
            @Context UriInfo uri)
            throws InterruptedException {
        var form = new Fields(body);
        String author = form.author();
        return change(
                target,
                form,
                uri,
                alert -> {
                    acks.unacknowledge(alert, author.isEmpty() ? "anonymous" : author);
                    return true;
                });
    }

    private Response change(String target, Fields form, UriInfo uri, Change change)
            throws InterruptedException {
        boolean bulk = target.equals(SELECTED);
        AlertQuery view = AlertQuery.of(Fields.of(uri));
        List<Fingerprint> alerts =
                bulk
                        ? finder.find(view).selected(form).stream()
                                .map(each -> each.alert().fingerprint())
                                .toList()
                        : Snapshot.parseFingerprint(target).stream().toList();
        if (alerts.size() > MAX_ALERTS) {
            return render.error(
                    422,
                    "Alerts",
                    "Too many alerts",
                    "Select at most %d alerts at a time, or silence them.".formatted(MAX_ALERTS),
                    uri);
        }
        Optional<Scope> scope = RequestScope.current();
        try {
            List<Boolean> found =
                    alerts.stream()
                            .gather(
                                    Gatherers.mapConcurrent(
                                            CONCURRENCY, alert -> apply(change, alert, scope)))
                            .toList();
            return found.contains(true)
                    ? Rendering.redirect(uri, bulk ? view.href() : "alerts/" + target)
                    : render.error(
                            404,
                            "Alerts",
                            "Nothing was changed",
                            "No selected alert is firing.",
                            uri);
        } finally {
            finder.snapshots().invalidate();
        }
    }

    private static boolean apply(Change change, Fingerprint alert, Optional<Scope> scope) {
        try {
            return RequestScope.within(scope, () -> change.apply(alert));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static Duration duration(String text) {
        Duration duration = text.isEmpty() ? Acknowledgements.STANDARD : DurationText.parse(text);
        if (!duration.isPositive()) {
            throw new IllegalArgumentException("The duration must be positive, such as 4h.");
        }
        return duration;
    }
}
