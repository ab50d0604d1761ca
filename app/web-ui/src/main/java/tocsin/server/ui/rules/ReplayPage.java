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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import tocsin.duration.DurationText;
import tocsin.server.api.tocsin.ReplayResource;
import tocsin.server.api.tocsin.ReplayResource.ReplayFactory;
import tocsin.server.api.tocsin.ReplayResource.ReplayRange;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.replay.Night;
import tocsin.server.replay.ReplayRun.Input;
import tocsin.server.replay.ReplaySummary;
import tocsin.server.replay.Replays;
import tocsin.server.replay.Replays.Job;
import tocsin.server.replay.Replays.Rules;
import tocsin.server.replay.Replays.State;
import tocsin.server.ui.page.Choice;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Message;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Phrases;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// The form that replays a change to rules or routing, and its result.
@Path("/rules/replay")
@Scoped(Scoping.CONFINED)
public final class ReplayPage {
  private static final String SECTION = "Rules";

  private final Replaying replaying;
  private final Supplier<Instant> clock;
  private final Rendering render;

  public ReplayPage(Replaying replaying, Supplier<Instant> clock, Rendering render) {
    this.replaying = replaying;
    this.clock = clock;
    this.render = render;
  }

  /// The replay queue and the source of its jobs.
  public record Replaying(Replays replays, ReplayFactory factory) {}

  /// The form's fields.
  ///
  /// @param config empty for the running alertmanager.yml
  /// @param last the length of the range
  /// @param zone empty for UTC; a script fills in the browser's zone
  record FormValues(
      String file, String rules, String config, String last, String night, String zone) {
    static FormValues of(MultivaluedMap<String, String> fields) {
      return new FormValues(
          field(fields, "file", ""),
          field(fields, "rules", "").replace("\r\n", "\n"),
          field(fields, "config", "").replace("\r\n", "\n").strip(),
          field(fields, "last", "7d"),
          field(fields, "night", "22:00-06:00"),
          field(fields, "zone", ""));
    }

    static FormValues of(Replays.ReplayRequest before) {
      Input input = before.input();
      Night night = input.night();
      return new FormValues(
          before.rules().flatMap(Rules::file).orElse(""),
          before.rules().map(Rules::text).orElse(""),
          before.routing().orElse(""),
          DurationText.format(Duration.between(input.from(), input.to())),
          night.hours(),
          night.zoneName());
    }

    private static String field(
        MultivaluedMap<String, String> fields, String name, String otherwise) {
      return fields.getOrDefault(name, List.of(otherwise)).getFirst();
    }

    FormValues with(String otherFile, String text) {
      return new FormValues(otherFile, text, config, last, night, zone);
    }
  }

  /// @param rule the rule to select in the editor
  record Model(
      boolean none,
      List<Choice> files,
      FormValues typed,
      String wrong,
      String rule,
      boolean showsRouting) {}

  /// @param again the link to the form with this replay's input; empty if the form cannot hold it
  record Replayed(
      String id,
      String subject,
      String state,
      boolean runs,
      int percent,
      String why,
      Optional<ReplaySummary> verdict,
      String again,
      String summary) {
    /// Such as `14 warnings`; empty if there are none.
    String warningCount() {
      int count = verdict.map(each -> each.warnings().size()).orElse(0);
      return count == 0 ? "" : Phrases.count(count, "warning");
    }
  }

  /// The form, filled from a loaded rule file or an earlier replay.
  @GET
  public Response form(@Context UriInfo uri, @Context HttpHeaders headers) {
    FormValues typed = FormValues.of(uri.getQueryParameters());
    List<String> files = replaying.factory().files(RequestScope.current());
    String of = uri.getQueryParameters().getOrDefault("of", List.of("")).getFirst();
    Optional<Replays.ReplayRequest> before =
        replaying.replays().find(of, RequestScope.current()).map(Job::asked);
    String rule = Fields.of(uri).get("rule");
    Optional<String> file =
        rule.isEmpty()
            ? Optional.of(typed.file())
                .filter(name -> !name.isEmpty())
                .or(() -> files.stream().findFirst())
            : replaying.factory().fileOf(RequestScope.current(), rule);
    String wrong = "";
    if (before.isPresent()) {
      typed = FormValues.of(before.get());
    } else if (file.isPresent()) {
      try {
        typed =
            typed.with(file.get(), replaying.factory().text(RequestScope.current(), file.get()));
      } catch (IllegalArgumentException e) {
        wrong = String.valueOf(e.getMessage());
      }
    }
    return render.answer(page(typed, rule, wrong), uri, headers);
  }

  private Page page(FormValues typed, String rule, String wrong) {
    List<String> files = replaying.factory().files(RequestScope.current());
    var model =
        new Model(
            files.isEmpty(),
            files.stream().map(file -> new Choice(file, file.equals(typed.file()))).toList(),
            typed,
            wrong,
            rule,
            typed.file().isEmpty() || !typed.config().isEmpty());
    return Page.still("replay", "Replay a change", SECTION, model);
  }

  /// Starts a replay.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  public Response begin(
      MultivaluedMap<String, String> fields, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    FormValues typed = FormValues.of(fields);
    try {
      Instant now = clock.get();
      var range =
          new ReplayRange(
              now.minus(DurationText.parse(typed.last().strip())),
              now,
              true,
              Night.parse(typed.night(), typed.zone()));
      Optional<Rules> rules =
          typed.file().isEmpty() && typed.rules().isEmpty()
              ? Optional.empty()
              : Optional.of(new Rules(Optional.of(typed.file()), typed.rules()));
      Optional<String> config = Optional.of(typed.config()).filter(text -> !text.isEmpty());
      Replays.ReplayRequest asked =
          replaying
              .factory()
              .of(RequestScope.current(), range, new ReplayResource.Submitted(rules, config));
      Job job =
          replaying
              .replays()
              .begin(asked)
              .orElseThrow(() ->
                  new IllegalArgumentException("Other replays are waiting; try again later."));
      return Notice.done(uri, "rules/replay/" + job.id(), "Started the replay.");
    } catch (IllegalArgumentException e) {
      return render.answer(422, page(typed, "", String.valueOf(e.getMessage())), uri, headers);
    }
  }

  /// The progress or result of a replay.
  @GET
  @Path("{id}")
  public Response replay(
      @PathParam("id") String id, @Context UriInfo uri, @Context HttpHeaders headers) {
    Optional<Job> job = replaying.replays().find(id, RequestScope.current());
    if (job.isEmpty()) {
      var message =
          new Message("No such replay", "Replay " + id + " has expired, or ran on another member.");
      return render.answer(404, Page.still("message", "No such replay", SECTION, message), uri);
    }
    return render.answer(
        new Page("replayed", "Replay", SECTION, 1, replayed(job.get())), uri, headers);
  }

  /// What a reviewer needs to recognize the replay.
  private static String subject(Replays.ReplayRequest asked) {
    return "A change to %s, from %s to %s."
        .formatted(
            asked.changed().isEmpty() ? "nothing" : String.join(", ", asked.changed()),
            Phrases.time(asked.input().from()),
            Phrases.time(asked.input().to()));
  }

  private static Replayed replayed(Job job) {
    int percent = (int) (100 * job.progress());
    String again =
        job.asked().fitsForm() ? Link.to("rules/replay").with("of", job.id()).toString() : "";
    return switch (job.state()) {
      case State.Waiting() ->
          new Replayed(
              job.id(),
              subject(job.asked()),
              "waiting",
              true,
              0,
              "",
              Optional.empty(),
              again,
              "waiting");
      case State.Running() ->
          new Replayed(
              job.id(),
              subject(job.asked()),
              "running",
              true,
              percent,
              "",
              Optional.empty(),
              again,
              "running");
      case State.Failed(String why) ->
          new Replayed(
              job.id(),
              subject(job.asked()),
              "failed",
              false,
              percent,
              why,
              Optional.empty(),
              again,
              why);
      case State.Done(var report) -> {
        ReplaySummary verdict = ReplaySummary.of(report);
        yield new Replayed(
            job.id(),
            subject(job.asked()),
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
