package tocsin.server.ui.silences;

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
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import tocsin.config.ScheduleSyntax;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.RecurringSilenceService;
import tocsin.server.member.services.RecurringSilenceService.Rejection;
import tocsin.server.member.services.SilenceService;
import tocsin.server.member.services.SilenceView;
import tocsin.server.ui.alerts.AlertFinder;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.OpenedVersion;
import tocsin.server.ui.page.Phrases;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;
import tocsin.silence.RecurringEntry;
import tocsin.silence.RecurringSilence;
import tocsin.silence.SilenceWindows;

/// `/recurring-silences`: the list, and the form that creates and edits them.
@Path("/recurring-silences")
@Scoped(Scoping.CONFINED)
public final class RecurringPage {
  private static final String SECTION = "Silences";

  private final RecurringSilenceService service;
  private final SilenceService silenceService;
  private final SilenceEditor editor;
  private final Rendering render;

  public RecurringPage(
      RecurringSilenceService service,
      SilenceService silenceService,
      AlertFinder finder,
      Rendering render) {
    this.service = service;
    this.silenceService = silenceService;
    this.editor = new SilenceEditor(silenceService, finder.snapshots(), finder.parser());
    this.render = render;
  }

  /// @param skipped whether somebody has expired it
  record Occurrence(Ago starts, Ago ends, boolean skipped) {}

  record Row(
      RecurringSilence silence,
      Optional<WindowFields> window,
      String schedule,
      List<Occurrence> upcoming,
      OpenedVersion version,
      boolean editable) {}

  /// @param schedule YAML that replaces `window` unless it is blank
  record Form(
      String name,
      String filter,
      WindowFields window,
      String schedule,
      String createdBy,
      String comment,
      boolean replace,
      OpenedVersion version,
      Optional<OpenedVersion.Conflict> conflict) {}

  record FormModel(
      Form form,
      String error,
      String policy,
      List<Occurrence> upcoming,
      Optional<SilenceEditor.Preview> preview) {}

  @GET
  public Response list(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    List<SilenceView> silences = silenceService.list(RequestScope.current());
    List<Row> rows =
        service.list(RequestScope.current()).stream().map(each -> row(each, silences)).toList();
    return render.answer(
        new Page(
            "recurring",
            "Recurring silences",
            SECTION,
            10,
            Map.of("rows", rows, "nothing", rows.isEmpty())),
        uri,
        headers);
  }

  @GET
  @Path("new")
  public Response create(@Context UriInfo uri, @Context HttpHeaders headers) {
    var form =
        new Form(
            "",
            Fields.of(uri).get("filter"),
            WindowFields.DEFAULT,
            "",
            "",
            "",
            false,
            OpenedVersion.of(),
            Optional.empty());
    return render.answer(formPage(form, ""), uri, headers);
  }

  @GET
  @Path("{name}/edit")
  public Response edit(
      @PathParam("name") String name, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    RecurringSilence silence = find(name).orElse(null);
    if (silence == null) {
      return render.error(
          404, SECTION, "No such recurring silence", name + " does not exist.", uri);
    }
    Optional<WindowFields> window = WindowFields.of(silence.schedule());
    var form =
        new Form(
            name,
            AlertQuery.text(silence.matchers()),
            window.orElse(WindowFields.DEFAULT),
            window.isPresent() ? "" : ScheduleSyntax.print(silence.schedule()),
            silence.createdBy(),
            silence.comment(),
            true,
            version(Optional.of(silence)),
            Optional.empty());
    return render.answer(previewPage(form, silence), uri, headers);
  }

  /// Saves the form, or only shows its effect if `preview` is set.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  public Response save(
      MultivaluedMap<String, String> body, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    var fields = new Fields(body);
    // Not normalized: YAML needs the indentation of its first line.
    String schedule = String.join("\n", body.getOrDefault("schedule", List.of()));
    boolean replace = fields.get("replace").equals("true");
    Optional<RecurringSilence> edited = replace ? find(fields.get("name")) : Optional.empty();
    OpenedVersion opened = OpenedVersion.of(fields);
    OpenedVersion present = version(edited);
    Optional<OpenedVersion.Conflict> conflict =
        replace ? opened.conflictWith(present, "") : Optional.empty();
    // An edit by a logged-in user keeps the author, as that of a silence does.
    String author =
        edited.isPresent() && !Caller.current().name().isEmpty()
            ? edited.get().createdBy()
            : fields.author();
    WindowFields window = schedule.isBlank() ? WindowFields.of(fields) : WindowFields.DEFAULT;
    if (conflict.isPresent() && edited.isPresent() && isUnchanged(window, schedule, opened)) {
      Optional<WindowFields> theirs = WindowFields.of(edited.get().schedule());
      window = theirs.orElse(WindowFields.DEFAULT);
      schedule = theirs.isPresent() ? "" : ScheduleSyntax.print(edited.get().schedule());
    }
    var form =
        new Form(
            fields.get("name"),
            opened.merged("Matchers", fields.get("filter"), present),
            window,
            schedule,
            author,
            opened.merged("Comment", fields.get("comment"), present),
            edited.isPresent(),
            present,
            conflict);
    if (conflict.isPresent()) {
      return render.answer(409, formPage(form, ""), uri, headers);
    }
    RecurringSilence silence;
    try {
      silence =
          new RecurringSilence(
              form.name(),
              editor.parser().apply(form.filter()),
              schedule(window, schedule),
              form.createdBy(),
              form.comment());
    } catch (IllegalArgumentException e) {
      return render.answer(422, formPage(form, String.valueOf(e.getMessage())), uri, headers);
    }
    if (body.containsKey("preview")) {
      return render.answer(previewPage(form, silence), uri, headers);
    }
    Optional<Rejection> rejection = service.save(RequestScope.current(), silence, form.replace());
    return rejection.isEmpty()
        ? changed(uri, "Saved the recurring silence " + form.name() + ".")
        : render.answer(422, formPage(form, rejection.get().reason()), uri, headers);
  }

  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @Path("{name}/delete")
  public Response delete(
      @PathParam("name") String name, MultivaluedMap<String, String> body, @Context UriInfo uri)
      throws InterruptedException {
    String thing = "the recurring silence " + name;
    Optional<RecurringSilence> present = find(name);
    Optional<OpenedVersion.Conflict> conflict =
        OpenedVersion.of(new Fields(body)).conflictWith(version(present), "");
    if (present.isPresent() && conflict.isPresent()) {
      return changed(uri, conflict.get().refusal(thing));
    }
    Rejection rejection =
        service.delete(RequestScope.current(), name, Caller.current().name()).orElse(null);
    return rejection == null
        ? changed(uri, "Deleted " + thing + "." + independentWindows(name))
        : render.error(rejection.status(), SECTION, "Not deleted", rejection.reason(), uri);
  }

  /// A line for each silence that outlives its recurring silence, because somebody has edited it.
  private String independentWindows(String name) throws InterruptedException {
    return silenceService.list(RequestScope.current()).stream()
        .filter(each -> name.equals(each.annotations().get(RecurringEntry.NAME_ANNOTATION)))
        .filter(each ->
            !each.isExpired()
                && !RecurringEntry.isOccurrence(each.id(), each.endsAt(), each.annotations()))
        .map(each ->
            "\nAn edited window still mutes %s until %s. To end it, expire its silence."
                .formatted(AlertQuery.text(each.matchers()), Phrases.time(each.endsAt())))
        .collect(Collectors.joining());
  }

  private Optional<RecurringSilence> find(String name) throws InterruptedException {
    return service.list(RequestScope.current()).stream()
        .map(RecurringEntry::definition)
        .filter(each -> each.name().equals(name))
        .findFirst();
  }

  private static OpenedVersion version(Optional<RecurringSilence> silence) {
    return silence
        .map(each ->
            OpenedVersion.of(
                "State",
                "in force",
                "Matchers",
                AlertQuery.text(each.matchers()),
                "Schedule",
                ScheduleSyntax.print(each.schedule()),
                "Comment",
                each.comment()))
        .orElse(OpenedVersion.of("State", "deleted"));
  }

  private static SilenceWindows schedule(WindowFields window, String yaml) {
    return yaml.isBlank() ? window.schedule() : ScheduleSyntax.parse(yaml);
  }

  private static boolean isUnchanged(WindowFields window, String yaml, OpenedVersion opened) {
    try {
      return Fields.normalize(ScheduleSyntax.print(schedule(window, yaml)))
          .equals(opened.values().get("Schedule"));
    } catch (IllegalArgumentException _) {
      return false;
    }
  }

  private Response changed(UriInfo uri, String notice) {
    editor.snapshots().invalidate();
    return Notice.done(uri, "recurring-silences", notice);
  }

  private Row row(RecurringEntry entry, List<SilenceView> silences) {
    RecurringSilence silence = entry.definition();
    return new Row(
        silence,
        WindowFields.of(silence.schedule()),
        ScheduleSyntax.print(silence.schedule()),
        upcoming(
            silence,
            1,
            end ->
                !end.isAfter(entry.scheduledUntil()) && isSkipped(silence.name(), end, silences)),
        version(Optional.of(silence)),
        entry.status() == RecurringEntry.Status.API);
  }

  /// Whether no silence is left for a window that has been scheduled.
  private static boolean isSkipped(String name, Instant end, List<SilenceView> silences) {
    return silences.stream()
        .noneMatch(each ->
            !each.isExpired()
                && each.startsAt().isBefore(end)
                && name.equals(each.annotations().get(RecurringEntry.NAME_ANNOTATION)));
  }

  private List<Occurrence> upcoming(
      RecurringSilence silence, int count, Predicate<Instant> skipped) {
    Instant now = service.now();
    return silence
        .upcoming(now)
        .limit(count)
        .map(window ->
            new Occurrence(
                Ago.of(window.start(), now), Ago.of(window.end(), now), skipped.test(window.end())))
        .toList();
  }

  private Page previewPage(Form form, RecurringSilence silence) throws InterruptedException {
    Optional<String> problem = service.problem(RequestScope.current(), silence);
    if (problem.isPresent()) {
      return formPage(form, problem.get());
    }
    return page(
        new FormModel(
            form,
            "",
            PolicyHints.of(silenceService.settings()),
            upcoming(silence, 5, _ -> false),
            Optional.of(editor.preview(List.of(silence.matchers())))));
  }

  private Page formPage(Form form, String error) {
    return page(
        new FormModel(
            form, error, PolicyHints.of(silenceService.settings()), List.of(), Optional.empty()));
  }

  private static Page page(FormModel model) {
    String title = model.form().replace() ? "Edit recurring silence" : "New recurring silence";
    return Page.still("recurring-form", title, SECTION, model);
  }
}
