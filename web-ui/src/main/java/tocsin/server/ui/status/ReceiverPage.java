package tocsin.server.ui.status;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.integration.WordingException;
import tocsin.nflog.LogKey;
import tocsin.notify.Delivery.Delivered;
import tocsin.notify.Delivery.Refused;
import tocsin.notify.Delivery.TryLater;
import tocsin.outbox.Letter;
import tocsin.outbox.Letters;
import tocsin.server.api.tocsin.Outgoing;
import tocsin.server.api.tocsin.Outgoing.Tested;
import tocsin.server.api.tocsin.ReceiverHealth;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Message;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;
import tocsin.server.ui.page.SameOrigin;

import java.time.Instant;
import java.util.List;

/// `/receiver?name=…`: how its integrations do, what waits for it, a test of it, and what a
/// template makes of one of its groups.
@Path("/receiver")
public final class ReceiverPage {
    private static final int MOST_LETTERS = 100;

    private final Outgoing outgoing;
    private final SameOrigin origin;
    private final Rendering render;

    public ReceiverPage(Outgoing outgoing, SameOrigin origin, Rendering render) {
        this.outgoing = outgoing;
        this.origin = origin;
        this.render = render;
    }

    /// Something that is not told yet.
    ///
    /// @param id its place among all letters, as the form names it
    record Waiting(
            String id,
            String place,
            String state,
            String group,
            Ago since,
            int attempts,
            String cause) {}

    /// What an integration answered to a test.
    record Answered(String place, String state, String detail) {}

    /// A group to choose.
    record Choice(String key, boolean chosen) {}

    /// A template as it was typed, and what it gives.
    record Typed(String template, boolean html, List<Choice> groups, String text, String problem) {
        boolean hasGroups() {
            return !groups.isEmpty();
        }
    }

    /// The page.
    record Model(
            String name,
            List<StatusPages.Way> ways,
            List<Waiting> letters,
            boolean waits,
            List<Answered> answers,
            boolean tested,
            Typed typed) {}

    /// The receiver.
    @GET
    public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
            throws InterruptedException {
        return answer(new Form(uri.getQueryParameters(), false), List.of(), uri, headers);
    }

    /// Tests it, tries letters again or drops them, or renders a template.
    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response change(
            MultivaluedMap<String, String> fields,
            @Context UriInfo uri,
            @Context HttpHeaders headers)
            throws InterruptedException {
        origin.require(headers);
        var form = new Form(fields, true);
        List<Answered> answers = List.of();
        switch (form.field("do")) {
            case "test" ->
                    answers =
                            outgoing.test(form.name()).orElse(List.of()).stream()
                                    .map(ReceiverPage::answered)
                                    .toList();
            case "retry" -> decide(form, Letter.State.ASKED);
            case "drop" -> decide(form, Letter.State.DROPPED);
            default -> {} // a template, which every answer renders
        }
        return answer(form, answers, uri, headers);
    }

    /// What was sent with the page's address or its forms.
    ///
    /// @param posted whether it was a form: an address may have been given to its reader by
    ///   anybody, and does nothing
    private record Form(MultivaluedMap<String, String> fields, boolean posted) {
        private String field(String name) {
            String value = fields.getFirst(name);
            return value == null ? "" : value;
        }

        private String name() {
            return field("name");
        }
    }

    private static Answered answered(Tested test) {
        String place = test.place().toString();
        return switch (test.delivery()) {
            case Delivered(var _, String reply) -> new Answered(place, "delivered", reply);
            case TryLater(_, _, String cause, _) -> new Answered(place, "failed", cause);
            case Refused(var _, String cause) -> new Answered(place, "refused", cause);
        };
    }

    private void decide(Form form, Letter.State as) throws InterruptedException {
        List<LogKey> chosen =
                letters(form.name()).stream()
                        .map(Letters.Entry::key)
                        .filter(key -> key.toString().equals(form.field("letter")))
                        .toList();
        outgoing.decide(chosen, as);
    }

    private List<Letters.Entry> letters(String receiver) throws InterruptedException {
        return outgoing.letters().stream()
                .filter(entry -> entry.key().receiver().equals(receiver))
                .toList();
    }

    private Response answer(Form form, List<Answered> answers, UriInfo uri, HttpHeaders headers)
            throws InterruptedException {
        String name = form.name();
        if (outgoing.receivers().stream().noneMatch(each -> each.name().equals(name))) {
            var message =
                    new Message(
                            "No such receiver", "The configuration has no receiver " + name + ".");
            return render.answer(
                    404, Page.still("message", "No such receiver", "Receivers", message), uri);
        }
        Instant now = outgoing.now();
        List<Waiting> letters =
                letters(name).stream().limit(MOST_LETTERS).map(each -> waiting(each, now)).toList();
        var model =
                new Model(
                        name,
                        ReceiverHealth.of(outgoing).stream()
                                .filter(line -> line.place().receiver().equals(name))
                                .map(line -> StatusPages.way(line, now))
                                .toList(),
                        letters,
                        !letters.isEmpty(),
                        answers,
                        !answers.isEmpty(),
                        typed(form));
        return render.answer(
                Page.still("receiver", "Receiver " + name, "Receivers", model), uri, headers);
    }

    private static Waiting waiting(Letters.Entry entry, Instant now) {
        Letter letter = entry.letter();
        return new Waiting(
                entry.key().toString(),
                entry.key().integration() + "[" + entry.key().index() + "]",
                letter.state().word(),
                entry.key().group(),
                Ago.of(letter.since(), now),
                letter.attempts(),
                letter.cause());
    }

    private Typed typed(Form form) throws InterruptedException {
        String template = form.field("template");
        String group = form.field("group");
        boolean html = form.field("type").equals("html");
        List<Choice> groups =
                outgoing.groups(form.name()).stream()
                        .map(key -> new Choice(key, key.equals(group)))
                        .toList();
        boolean renders = form.posted() && form.field("do").equals("render");
        if (template.isEmpty() || group.isEmpty() || !renders) {
            return new Typed(template, html, groups, "", "");
        }
        try {
            return outgoing.render(group, template, html)
                    .map(text -> new Typed(template, html, groups, text, ""))
                    .orElseGet(() ->
                            new Typed(
                                    template, html, groups, "", "Nothing is known of this group."));
        } catch (WordingException e) {
            return new Typed(template, html, groups, "", String.valueOf(e.getMessage()));
        }
    }
}
