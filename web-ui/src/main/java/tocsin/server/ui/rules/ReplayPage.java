package tocsin.server.ui.rules;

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

import tocsin.duration.DurationText;
import tocsin.server.api.tocsin.ReplayResource.Making;
import tocsin.server.api.tocsin.ReplayResource.Stretch;
import tocsin.server.replay.Night;
import tocsin.server.replay.ReplayRun.Over;
import tocsin.server.replay.Replays;
import tocsin.server.replay.Replays.Job;
import tocsin.server.replay.Replays.Rules;
import tocsin.server.replay.Replays.State;
import tocsin.server.replay.Verdict;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Message;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;
import tocsin.server.ui.page.SameOrigin;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// `/rules/replay`: what a change of a rule file, or of the routing, would have done to those who
/// are paged.
@Path("/rules/replay")
public final class ReplayPage {
    private static final String SECTION = "Rules";

    private final Replaying replaying;
    private final Supplier<Instant> clock;
    private final SameOrigin origin;
    private final Rendering render;

    public ReplayPage(
            Replaying replaying, Supplier<Instant> clock, SameOrigin origin, Rendering render) {
        this.replaying = replaying;
        this.clock = clock;
        this.origin = origin;
        this.render = render;
    }

    /// Replays, and what they are made of.
    public record Replaying(Replays replays, Making making) {}

    /// What is in the form.
    ///
    /// @param config an alertmanager.yml; empty for the one in force
    /// @param last how far back
    record Typed(String file, String rules, String config, String last, String night, String zone) {
        static Typed of(MultivaluedMap<String, String> fields) {
            return new Typed(
                    field(fields, "file", ""),
                    field(fields, "rules", "").replace("\r\n", "\n"),
                    field(fields, "config", "").replace("\r\n", "\n").strip(),
                    field(fields, "last", "7d"),
                    field(fields, "night", "22:00-06:00"),
                    field(fields, "zone", "UTC"));
        }

        static Typed of(Rules rules, Replays.Asked before) {
            Over over = before.over();
            Night night = over.night();
            return new Typed(
                    rules.file().orElse(""),
                    rules.text(),
                    before.routing().orElse(""),
                    DurationText.format(Duration.between(over.from(), over.to())),
                    night.from() + "-" + night.to(),
                    night.zone().getId().replaceFirst("^Z$", "UTC"));
        }

        private static String field(
                MultivaluedMap<String, String> fields, String name, String otherwise) {
            return fields.getOrDefault(name, List.of(otherwise)).getFirst();
        }

        Typed with(String otherFile, String text) {
            return new Typed(otherFile, text, config, last, night, zone);
        }
    }

    /// A file to choose.
    record Choice(String name, boolean selected) {}

    /// The form.
    ///
    /// @param wrong why it could not be replayed; empty at first
    record Model(boolean none, List<Choice> files, Typed typed, String wrong, String routing) {}

    /// A replay.
    ///
    /// @param percent how far it is
    /// @param again the way back to the form with what was typed
    record Replayed(
            String id,
            String state,
            boolean runs,
            int percent,
            String why,
            Optional<Verdict> verdict,
            String again,
            String summary) {}

    /// The form, with the text of a file that runs or of an earlier replay.
    @GET
    public Response form(@Context UriInfo uri, @Context HttpHeaders headers) {
        Typed typed = Typed.of(uri.getQueryParameters());
        List<String> files = replaying.making().files();
        String of = uri.getQueryParameters().getOrDefault("of", List.of("")).getFirst();
        Optional<Replays.Asked> before = replaying.replays().find(of).map(Job::asked);
        Optional<Rules> sent = before.flatMap(Replays.Asked::rules);
        String wrong = "";
        if (sent.isPresent()) {
            typed = Typed.of(sent.get(), before.orElseThrow());
        } else if (!files.isEmpty()) {
            String file = typed.file().isEmpty() ? files.getFirst() : typed.file();
            try {
                typed = typed.with(file, replaying.making().text(file));
            } catch (IllegalArgumentException e) {
                wrong = String.valueOf(e.getMessage());
            }
        }
        return render.answer(page(typed, wrong), uri, headers);
    }

    private Page page(Typed typed, String wrong) {
        List<String> files = replaying.making().files();
        var model =
                new Model(
                        files.isEmpty(),
                        files.stream()
                                .map(file -> new Choice(file, file.equals(typed.file())))
                                .toList(),
                        typed,
                        wrong,
                        typed.config());
        return Page.still("replay", "Replay a change", SECTION, model);
    }

    /// Begins a replay.
    @POST
    @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
    public Response begin(
            MultivaluedMap<String, String> fields,
            @Context UriInfo uri,
            @Context HttpHeaders headers) {
        origin.require(headers);
        Typed typed = Typed.of(fields);
        try {
            Instant now = clock.get();
            var stretch =
                    new Stretch(
                            now.minus(DurationText.parse(typed.last().strip())),
                            now,
                            true,
                            Night.parse(typed.night(), typed.zone()));
            var rules = new Rules(Optional.of(typed.file()), typed.rules());
            Optional<String> config = Optional.of(typed.config()).filter(text -> !text.isEmpty());
            Replays.Asked asked = replaying.making().of(stretch, Optional.of(rules), config);
            Job job =
                    replaying
                            .replays()
                            .begin(asked)
                            .orElseThrow(() ->
                                    new IllegalArgumentException(
                                            "Other replays are waiting; try again later."));
            return Response.status(303)
                    .header(HttpHeaders.LOCATION, Rendering.root(uri) + "rules/replay/" + job.id())
                    .build();
        } catch (IllegalArgumentException e) {
            return render.answer(422, page(typed, String.valueOf(e.getMessage())), uri);
        }
    }

    /// How far a replay is, and what it comes to.
    @GET
    @Path("{id}")
    public Response replay(
            @PathParam("id") String id, @Context UriInfo uri, @Context HttpHeaders headers) {
        Optional<Job> job = replaying.replays().find(id);
        if (job.isEmpty()) {
            var message =
                    new Message(
                            "No such replay",
                            "This member knows no replay " + id + ", or no more.");
            return render.answer(
                    404, Page.still("message", "No such replay", SECTION, message), uri);
        }
        return render.answer(
                new Page("replayed", "Replay", SECTION, 1, replayed(job.get())), uri, headers);
    }

    private static Replayed replayed(Job job) {
        int percent = (int) (100 * job.progress());
        String again = Link.to("rules/replay").with("of", job.id()).toString();
        return switch (job.state()) {
            case State.Waiting() ->
                    new Replayed(
                            job.id(), "waiting", true, 0, "", Optional.empty(), again, "waiting");
            case State.Running() ->
                    new Replayed(
                            job.id(),
                            "running",
                            true,
                            percent,
                            "",
                            Optional.empty(),
                            again,
                            "running");
            case State.Failed(String why) ->
                    new Replayed(
                            job.id(), "failed", false, percent, why, Optional.empty(), again, why);
            case State.Done(var report) -> {
                Verdict verdict = Verdict.of(report);
                yield new Replayed(
                        job.id(),
                        "done",
                        false,
                        100,
                        "",
                        Optional.of(verdict),
                        again,
                        verdict.sentence());
            }
        };
    }
}
