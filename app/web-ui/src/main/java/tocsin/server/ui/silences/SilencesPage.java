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
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.config.web.Role;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.server.api.alertmanager.SilenceAuthors;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.SilenceService;
import tocsin.server.member.services.SilenceView;
import tocsin.server.ui.alerts.AlertFinder;
import tocsin.server.ui.alerts.AlertListing;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.alerts.ListedAlert;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.OpenedVersion;
import tocsin.server.ui.page.Phrases;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;
import tocsin.server.ui.page.TypedDuration;
import tocsin.server.ui.silences.SilenceEditor.Errors;
import tocsin.server.ui.silences.SilenceEditor.Outcome;
import tocsin.server.ui.silences.SilenceEditor.Preview;
import tocsin.silence.Silence;
import tocsin.silence.SilenceAnswer;

/// `/silences`: the list, and the forms that create, edit, extend and expire silences.
@Path("/silences")
@Scoped(Scoping.CONFINED)
public final class SilencesPage {
  private static final String SECTION = "Silences";

  private final SilenceService service;

  private final AlertFinder finder;
  private final SilenceEditor editor;
  private final Rendering render;

  public SilencesPage(SilenceService service, AlertFinder finder, Rendering render) {
    this.service = service;

    this.finder = finder;
    this.editor = new SilenceEditor(service, finder.snapshots(), finder.parser());
    this.render = render;
  }

  record Detail(SilenceList.Row silence, Preview preview) {}

  record FormModel(
      SilenceForm form,
      Errors errors,
      Optional<Preview> preview,
      String action,
      boolean editing,
      boolean several,
      String policy,
      OpenedVersion version,
      Optional<OpenedVersion.Conflict> conflict) {}

  @GET
  public Response list(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    var model =
        SilenceList.of(
            service.list(RequestScope.current()),
            Fields.of(uri),
            finder.snapshots().latest(),
            finder.parser());
    return render.answer(new Page("silences", SECTION, SECTION, 10, model), uri, headers);
  }

  @GET
  @Path("{id}")
  public Response detail(
      @PathParam("id") String id, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    SilenceView silence = service.get(RequestScope.current(), id).orElse(null);
    if (silence == null) {
      return notFound(id, uri);
    }
    var model =
        new Detail(
            SilenceList.Row.of(
                silence, SilenceList.mutedCounts(finder.snapshots().latest()), service.now()),
            editor.preview(List.of(silence.matchers())));
    return render.answer(new Page("silence", "Silence", SECTION, 10, model), uri, headers);
  }

  /// The form, filled in from the query string.
  @GET
  @Path("new")
  public Response form(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return render.answer(formPage(SilenceForm.of(Fields.of(uri)), Optional.empty()), uri, headers);
  }

  @GET
  @Path("{id}/edit")
  public Response edit(
      @PathParam("id") String id, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    Optional<SilenceView> silence = service.get(RequestScope.current(), id);
    if (silence.isEmpty()) {
      return notFound(id, uri);
    }
    if (SilenceList.isReadOnly(silence.get())) {
      return render.error(
          403,
          SECTION,
          "This silence is read-only",
          "It also applies outside the scope that you are viewing.",
          uri);
    }
    boolean previewed = uri.getQueryParameters().containsKey("filter");
    if (previewed) {
      Fields query = Fields.of(uri);
      SilenceForm form = SilenceForm.of(query);
      return render.answer(
          formPage(form, editor.validate(form), silence, OpenedVersion.of(query), Optional.empty()),
          uri,
          headers);
    }
    return render.answer(formPage(SilenceForm.editing(silence.get()), silence), uri, headers);
  }

  /// The form for all alerts of a view.
  @GET
  @Path("selection")
  public Response formForView(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    AlertListing listing = finder.find(AlertQuery.of(Fields.of(uri)));
    List<Matcher> matchers = listing.equivalentMatchers();
    return matchers.isEmpty()
        ? formFor(listing.alerts(), List.of(), listing, uri, headers)
        : render.answer(
            formPage(SilenceForm.creating(List.of(matchers)), Optional.empty()), uri, headers);
  }

  /// The form for the selected alerts of a view. It changes nothing, but a selection can be too
  /// long for a URL.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @Path("selection")
  public Response formForSelection(
      MultivaluedMap<String, String> body, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    AlertListing listing = finder.find(AlertQuery.of(Fields.of(uri)));
    var form = new Fields(body);
    return formFor(listing.selected(form), listing.selectedGroups(form), listing, uri, headers);
  }

  /// @param groups empty unless their labels stand for the alerts
  private Response formFor(
      List<ListedAlert> alerts,
      List<Labels> groups,
      AlertListing listing,
      UriInfo uri,
      HttpHeaders headers)
      throws InterruptedException {
    if (alerts.isEmpty()) {
      return render.error(404, SECTION, "Nothing to silence", "No selected alert is firing.", uri);
    }
    var plan =
        groups.isEmpty()
            ? SilencePlan.cover(
                alerts.stream().map(ListedAlert::labels).toList(),
                listing.snapshot().alerts().stream().map(ListedAlert::labels).toList())
            : SilencePlan.coverGroups(groups, listing.equivalentMatchers());
    if (plan.isEmpty()) {
      return render.error(
          422,
          SECTION,
          "Too many silences",
          "These alerts need more than %d silences. Select fewer, or filter by matchers alone."
              .formatted(SilencePlan.MAX_SILENCES),
          uri);
    }
    return render.answer(
        formPage(SilenceForm.creating(plan.get()), Optional.empty()), uri, headers);
  }

  @GET
  @Path("preview")
  public Response preview(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return previewForm(uri.getQueryParameters(), uri, headers);
  }

  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @Path("preview")
  @RequiresRole(Role.VIEWER)
  public Response previewForm(
      MultivaluedMap<String, String> body, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    SilenceForm form = SilenceForm.of(new Fields(body));
    var model =
        Map.of(
            "preview",
            editor.preview(form),
            "invalid",
            form.filters().isEmpty() ? "" : editor.validate(form).filter());
    return render.answer(Page.still("silence-preview", "Preview", SECTION, model), uri, headers);
  }

  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @Path("new")
  public Response create(
      MultivaluedMap<String, String> body, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return save(new Fields(body), Optional.empty(), uri, headers);
  }

  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @Path("{id}/edit")
  public Response update(
      @PathParam("id") String id,
      MultivaluedMap<String, String> body,
      @Context UriInfo uri,
      @Context HttpHeaders headers)
      throws InterruptedException {
    var fields = new Fields(body);
    Optional<SilenceView> edited = service.get(RequestScope.current(), id);
    OpenedVersion opened = OpenedVersion.of(fields);
    OpenedVersion present =
        edited.map(SilenceForm::version).orElse(OpenedVersion.of("State", "deleted"));
    Optional<OpenedVersion.Conflict> conflict =
        opened.conflictWith(present, edited.map(SilencesPage::lastEditor).orElse(""));
    return conflict.isEmpty()
        ? save(fields, edited, uri, headers)
        : render.answer(
            409,
            formPage(
                SilenceForm.of(fields).merged(opened, present),
                Errors.NONE,
                edited,
                present,
                conflict),
            uri,
            headers);
  }

  /// Empty if unknown, as it is without a login.
  private static String lastEditor(SilenceView silence) {
    return Caller.current().name().isEmpty()
        ? ""
        : silence.isExpired()
            ? silence.annotations().getOrDefault(Silence.EXPIRED_BY, "")
            : silence.annotations().getOrDefault(SilenceAuthors.ANNOTATION, silence.createdBy());
  }

  /// Moves the end by the duration `by`.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @Path("{id}/extend")
  public Response extend(
      @PathParam("id") String id, MultivaluedMap<String, String> body, @Context UriInfo uri)
      throws InterruptedException {
    Optional<SilenceView> silence = service.get(RequestScope.current(), id);
    if (silence.isEmpty()) {
      return notFound(id, uri);
    }
    Duration by;
    try {
      by = TypedDuration.parse(new Fields(body).get("by"));
    } catch (IllegalArgumentException e) {
      return render.error(422, SECTION, "Invalid duration", String.valueOf(e.getMessage()), uri);
    }
    SilenceAnswer answer = editor.extend(silence.get(), by, Caller.current());
    if (!(answer instanceof SilenceAnswer.Stored(String stored))) {
      return render.error(
          422, SECTION, "The silence was not extended", SilenceEditor.reason(answer), uri);
    }
    return backTo(
        stored,
        uri,
        "Extended the silence of "
            + AlertQuery.text(silence.get().matchers())
            + " until "
            + Phrases.time(silence.get().endsAt().plus(by))
            + ".");
  }

  /// Redirects to the list if the query string has its state, and otherwise to the silence.
  private static Response backTo(String id, UriInfo uri, String notice) {
    Fields list = Fields.of(uri);
    return Notice.done(
        uri,
        list.get("state").isEmpty()
            ? "silences/" + id
            : SilenceList.link(list.get("state"), list.get("search")).toString(),
        notice);
  }

  /// Changes nothing if the silence has ended or changed since the page showed it.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @Path("{id}/expire")
  public Response expire(
      @PathParam("id") String id, MultivaluedMap<String, String> body, @Context UriInfo uri)
      throws InterruptedException {
    SilenceView silence = service.get(RequestScope.current(), id).orElse(null);
    if (silence == null) {
      return notFound(id, uri);
    }
    String name = "the silence of " + AlertQuery.text(silence.matchers());
    if (silence.isExpired()) {
      return alreadyEnded(silence, name, uri);
    }
    Optional<OpenedVersion.Conflict> conflict =
        OpenedVersion.of(new Fields(body))
            .conflictWith(SilenceForm.version(silence), lastEditor(silence));
    if (conflict.isPresent()) {
      return Notice.done(uri, "silences/" + id, conflict.get().refusal(name));
    }
    return editor.expire(id, Caller.current())
        ? backTo(id, uri, "Expired " + name + ".")
        : notFound(id, uri);
  }

  /// An edit that replaces a silence writes both at one time, and starts the new one then unless it
  /// is still pending.
  private Response alreadyEnded(SilenceView ended, String name, UriInfo uri)
      throws InterruptedException {
    String notice =
        "Nothing was changed, because %s had ended at %s."
            .formatted(name, Phrases.time(ended.endsAt()));
    return service.list(RequestScope.current()).stream()
        .filter(each -> !each.isExpired())
        .filter(each -> List.of(each.startsAt(), each.updatedAt()).contains(ended.updatedAt()))
        .findFirst()
        .map(next ->
            Notice.done(
                uri, "silences/" + next.id(), notice + " This one was saved then, and stays."))
        .orElseGet(() -> Notice.done(uri, "silences/" + ended.id(), notice));
  }

  private Response save(
      Fields fields, Optional<SilenceView> edited, UriInfo uri, HttpHeaders headers)
      throws InterruptedException {
    // An edit by a logged-in user keeps the author, and records the user in an annotation.
    boolean loggedIn = !Caller.current().name().isEmpty();
    String author =
        edited
            .filter(each -> loggedIn && !each.isExpired())
            .map(SilenceView::createdBy)
            .orElseGet(() -> fields.author());
    SilenceForm submitted = SilenceForm.of(fields).withAuthor(author);
    return switch (editor.save(submitted, edited, Caller.current())) {
      case Outcome.Saved(var ids) ->
          Notice.done(
              uri,
              ids.size() == 1 ? "silences/" + ids.getFirst() : "silences",
              "Silenced "
                  + String.join("; ", submitted.filters())
                  + " until "
                  + Phrases.time(submitted.end(service.now()))
                  + ".");
      case Outcome.Rejected(var form, var errors) ->
          render.answer(
              422,
              formPage(form, errors, edited, OpenedVersion.of(fields), Optional.empty()),
              uri,
              headers);
    };
  }

  private Page formPage(SilenceForm form, Optional<SilenceView> edited)
      throws InterruptedException {
    return formPage(
        form,
        form.filters().isEmpty() ? Errors.NONE : editor.validate(form),
        edited,
        edited.map(SilenceForm::version).orElse(OpenedVersion.of()),
        Optional.empty());
  }

  private Page formPage(
      SilenceForm form,
      Errors errors,
      Optional<SilenceView> edited,
      OpenedVersion version,
      Optional<OpenedVersion.Conflict> conflict)
      throws InterruptedException {
    boolean editing = edited.filter(each -> !each.isExpired()).isPresent();
    var model =
        new FormModel(
            form,
            errors,
            editor.preview(form),
            edited.map(each -> each.id() + "/edit").orElse("new"),
            editing,
            !form.also().isEmpty(),
            PolicyHints.of(service.settings()),
            version,
            conflict);
    return Page.still("silence-form", editing ? "Edit silence" : "New silence", SECTION, model);
  }

  private Response notFound(String id, UriInfo uri) {
    return render.error(
        404,
        SECTION,
        "No such silence",
        "Silence "
            + id
            + " does not exist. Expired silences are deleted after the retention"
            + " period.",
        uri);
  }
}
