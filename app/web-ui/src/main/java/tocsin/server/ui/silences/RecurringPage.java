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

import tocsin.config.ScheduleSyntax;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.api.silences.SilenceService;
import tocsin.server.api.silences.SilenceService.Rejection;
import tocsin.server.http.Caller;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.alerts.AlertFinder;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;
import tocsin.silence.RecurringEntry;
import tocsin.silence.RecurringSilence;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// `/recurring-silences`: the list, and the form that creates and edits them.
@Path("/recurring-silences")
@Scoped(Scoping.CONFINED)
public final class RecurringPage {
    private static final String SECTION = "Silences";

    private final SilenceService service;
    private final SilenceEditor editor;
    private final Rendering render;

    public RecurringPage(
            SilenceService service, Alerting alerting, AlertFinder finder, Rendering render) {
        this.service = service;
        this.editor = new SilenceEditor(alerting, finder.snapshots(), finder.parser());
        this.render = render;
    }

    record Occurrence(Ago starts, Ago ends) {}

    record Row(
            RecurringSilence silence,
            Optional<WindowFields> window,
            String schedule,
            List<Occurrence> upcoming,
            boolean editable) {}

    /// @param schedule YAML that replaces `window` unless it is blank
    record Form(
            String name,
            String filter,
            WindowFields window,
            String schedule,
            String createdBy,
            String comment,
            boolean replace) {}

    record FormModel(
            Form form,
            String error,
            String policy,
            List<Occurrence> upcoming,
            Optional<SilenceEditor.Preview> preview) {}

    @GET
    public Response list(@Context UriInfo uri, @Context HttpHeaders headers)
            throws InterruptedException {
        List<Row> rows = service.list().stream().map(this::row).toList();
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
                new Form("", Fields.of(uri).get("filter"), WindowFields.DEFAULT, "", "", "", false);
        return render.answer(formPage(form, ""), uri, headers);
    }

    @GET
    @Path("{name}/edit")
    public Response edit(
            @PathParam("name") String name, @Context UriInfo uri, @Context HttpHeaders headers)
            throws InterruptedException {
        RecurringSilence silence =
                service.list().stream()
                        .map(RecurringEntry::definition)
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElse(null);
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
                        true);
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
        var form =
                new Form(
                        fields.get("name"),
                        fields.get("filter"),
                        schedule.isBlank() ? WindowFields.of(fields) : WindowFields.DEFAULT,
                        schedule,
                        fields.author(),
                        fields.get("comment"),
                        fields.get("replace").equals("true"));
        RecurringSilence silence;
        try {
            silence =
                    new RecurringSilence(
                            form.name(),
                            editor.parser().apply(form.filter()),
                            schedule.isBlank()
                                    ? form.window().schedule()
                                    : ScheduleSyntax.parse(schedule),
                            form.createdBy(),
                            form.comment());
        } catch (IllegalArgumentException e) {
            return render.answer(422, formPage(form, String.valueOf(e.getMessage())), uri, headers);
        }
        if (body.containsKey("preview")) {
            return render.answer(previewPage(form, silence), uri, headers);
        }
        Optional<Rejection> rejection = service.save(silence, form.replace());
        return rejection.isEmpty()
                ? changed(uri)
                : render.answer(422, formPage(form, rejection.get().reason()), uri, headers);
    }

    @POST
    @Path("{name}/delete")
    public Response delete(@PathParam("name") String name, @Context UriInfo uri)
            throws InterruptedException {
        return service.delete(name, Caller.current().name())
                .map(rejection ->
                        render.error(
                                rejection.status(),
                                SECTION,
                                "Not deleted",
                                rejection.reason(),
                                uri))
                .orElseGet(() -> changed(uri));
    }

    private Response changed(UriInfo uri) {
        editor.snapshots().invalidate();
        return Rendering.redirect(uri, "recurring-silences");
    }

    private Row row(RecurringEntry entry) {
        RecurringSilence silence = entry.definition();
        return new Row(
                silence,
                WindowFields.of(silence.schedule()),
                ScheduleSyntax.print(silence.schedule()),
                upcoming(silence, 1),
                entry.status() == RecurringEntry.Status.API);
    }

    private List<Occurrence> upcoming(RecurringSilence silence, int count) {
        Instant now = service.now();
        return silence.upcoming(now)
                .limit(count)
                .map(window ->
                        new Occurrence(Ago.of(window.start(), now), Ago.of(window.end(), now)))
                .toList();
    }

    private Page previewPage(Form form, RecurringSilence silence) throws InterruptedException {
        Optional<String> problem = service.problem(silence);
        if (problem.isPresent()) {
            return formPage(form, problem.get());
        }
        return page(
                new FormModel(
                        form,
                        "",
                        PolicyHints.of(service.settings()),
                        upcoming(silence, 5),
                        Optional.of(editor.preview(List.of(silence.matchers())))));
    }

    private Page formPage(Form form, String error) {
        return page(
                new FormModel(
                        form,
                        error,
                        PolicyHints.of(service.settings()),
                        List.of(),
                        Optional.empty()));
    }

    private static Page page(FormModel model) {
        String title = model.form().replace() ? "Edit recurring silence" : "New recurring silence";
        return Page.still("recurring-form", title, SECTION, model);
    }
}
