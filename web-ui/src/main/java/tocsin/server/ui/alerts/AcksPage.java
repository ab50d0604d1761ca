package tocsin.server.ui.alerts;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.duration.DurationText;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Fingerprint;
import tocsin.server.api.tocsin.Responding;
import tocsin.server.api.tocsin.Responding.Word;
import tocsin.server.http.Caller;
import tocsin.server.ui.page.Message;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.SameOrigin;

import java.time.Duration;

/// The two buttons of an alert's page: that somebody looks after it, and does so no more.
@Path("/alerts/{fingerprint}/acknowledgement")
public final class AcksPage {
    private static final String SECTION = "Alerts";

    private final Responding responding;
    private final Snapshots snapshots;
    private final SameOrigin origin;
    private final Rendering render;

    public AcksPage(
            Responding responding, Snapshots snapshots, SameOrigin origin, Rendering render) {
        this.responding = responding;
        this.snapshots = snapshots;
        this.origin = origin;
        this.render = render;
    }

    /// Acknowledges the alert.
    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response acknowledge(
            @PathParam("fingerprint") String alert,
            MultivaluedMap<String, String> fields,
            @Context UriInfo uri,
            @Context HttpHeaders headers)
            throws InterruptedException {
        origin.require(headers);
        String by = who(fields, headers);
        if (by.isEmpty()) {
            return wrong(422, "Who are you?", "An acknowledgement needs a name.", uri);
        }
        Duration length;
        try {
            length = length(field(fields, "duration"));
        } catch (IllegalArgumentException e) {
            return wrong(422, "For how long?", String.valueOf(e.getMessage()), uri);
        }
        boolean done =
                alert.matches("[0-9a-fA-F]{16}")
                        && responding
                                .acknowledge(
                                        Fingerprint.parse(alert),
                                        new Word(by, field(fields, "comment"), length))
                                .isPresent();
        return done ? back(alert, uri) : over(alert, uri);
    }

    /// Takes the acknowledgement back.
    @POST
    @Path("end")
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response unacknowledge(
            @PathParam("fingerprint") String alert,
            MultivaluedMap<String, String> fields,
            @Context UriInfo uri,
            @Context HttpHeaders headers)
            throws InterruptedException {
        origin.require(headers);
        if (!alert.matches("[0-9a-fA-F]{16}")) {
            return over(alert, uri);
        }
        String by = who(fields, headers);
        responding.unacknowledge(Fingerprint.parse(alert), by.isEmpty() ? "somebody" : by);
        return back(alert, uri);
    }

    /// Where people log in, nobody speaks for another.
    private static String who(MultivaluedMap<String, String> fields, HttpHeaders headers) {
        String user = Caller.of(headers).name();
        return user.isEmpty() ? field(fields, "createdBy") : user;
    }

    private static String field(MultivaluedMap<String, String> fields, String name) {
        String value = fields.getFirst(name);
        return value == null ? "" : value.strip();
    }

    private static Duration length(String text) {
        if (text.isEmpty()) {
            return Acknowledgements.STANDARD;
        }
        Duration length = DurationText.parse(text);
        if (!length.isPositive()) {
            throw new IllegalArgumentException("expected more than nothing, as 4h");
        }
        return length;
    }

    private Response over(String alert, UriInfo uri) {
        return wrong(404, "This alert is over", "No alert " + alert + " fires now.", uri);
    }

    private Response wrong(int status, String heading, String message, UriInfo uri) {
        var said = new Message(heading, message);
        return render.answer(status, Rendering.Page.still("message", "Alert", SECTION, said), uri);
    }

    /// Relative, so that it stays below any proxy's prefix.
    private Response back(String alert, UriInfo uri) {
        snapshots.forget();
        return Response.status(303)
                .header(HttpHeaders.LOCATION, Rendering.root(uri) + "alerts/" + alert)
                .build();
    }
}
