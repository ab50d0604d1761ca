package tocsin.server.ui.notebooks;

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
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import tocsin.alert.Alert;
import tocsin.config.web.Role;
import tocsin.labels.Scope;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.NotebookService;
import tocsin.server.notebooks.Notebook;
import tocsin.server.notebooks.NotebookStore;
import tocsin.server.notebooks.NotebookStore.Outcome;
import tocsin.server.notebooks.NotebookStore.Stored;
import tocsin.server.ui.alerts.AlertRules;
import tocsin.server.ui.alerts.ListedAlert;
import tocsin.server.ui.alerts.Snapshots;
import tocsin.server.ui.graph.TimeRange;
import tocsin.server.ui.notebooks.NotebookView.Saved;
import tocsin.server.ui.page.Choice;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// `/notebooks`. A form that cannot be saved comes back with everything that was typed.
@Path("/notebooks")
@Scoped(Scoping.CONFINED)
public final class NotebooksPage {
  private static final String SECTION = "Notebooks";
  private static final String ID = "{id: [0-9a-f-]{36}}";

  /// A form with more cells is refused without being rendered again.
  private static final int MAX_FORM_CELLS = 10 * NotebookStore.MAX_CELLS;

  private final NotebookService store;
  private final Snapshots snapshots;
  private final AlertRules rules;
  private final Supplier<Instant> clock;
  private final Rendering render;

  public NotebooksPage(
      NotebookService store,
      Snapshots snapshots,
      AlertRules rules,
      Supplier<Instant> clock,
      Rendering render) {
    this.store = store;
    this.snapshots = snapshots;
    this.rules = rules;
    this.clock = clock;
    this.render = render;
  }

  record Row(String id, String owner, Saved saved, boolean conflict) {}

  record ListModel(List<Row> notebooks, boolean nothing, int count, int limit) {}

  @GET
  public Response list(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    List<Row> rows =
        store.list(RequestScope.current()).stream()
            .sorted(
                Comparator.comparing((Stored each) -> each.revisions().getFirst().savedAt())
                    .reversed())
            .map(each ->
                new Row(
                    each.key().id(),
                    each.key().scope().map(Scope::toString).orElse(""),
                    revisions(each).getFirst(),
                    each.revisions().size() > 1))
            .toList();
    return render.answer(
        Page.still(
            "notebooks",
            SECTION,
            SECTION,
            new ListModel(rows, rows.isEmpty(), rows.size(), store.limit(RequestScope.current()))),
        uri,
        headers);
  }

  /// An unsaved notebook, for the `alert` or the query in the URL.
  @GET
  @Path("new")
  public Response draft(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    Fields query = Fields.of(uri);
    Notebook draft = Drafts.fromQuery(query);
    if (!query.get("alert").isEmpty()) {
      Optional<Alert> alert = snapshots.latest().find(query.get("alert")).map(ListedAlert::alert);
      if (alert.isEmpty()) {
        return render.error(
            404,
            SECTION,
            "This alert is not firing",
            "Open its rule's graph from the Rules page instead.",
            uri);
      }
      draft =
          Drafts.investigating(
              alert.get(), rules.find(RequestScope.current(), alert.get()), clock.get());
    }
    return render.answer(
        unsaved(UUID.randomUUID().toString(), "", draft, "", List.of()), uri, headers);
  }

  @GET
  @Path(ID)
  public Response show(
      @PathParam("id") String id, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    Stored stored = store.get(RequestScope.current(), id);
    List<Saved> revisions = revisions(stored);
    if (revisions.isEmpty()) {
      return render.error(
          404,
          SECTION,
          "No such notebook",
          "It was deleted, or has not been replicated to this member yet.",
          uri);
    }
    Notebook newest = revisions.getFirst().content();
    return render.answer(
        page(
            new NotebookView(
                id,
                stored.version(),
                newest,
                storages(newest),
                "",
                Optional.of(revisions.getFirst()),
                revisions.subList(1, revisions.size()))),
        uri,
        headers);
  }

  /// Saves the notebook, under a new ID if the form has `copy`.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @Path(ID)
  public Response save(
      @PathParam("id") String original,
      MultivaluedMap<String, String> body,
      @Context UriInfo uri,
      @Context HttpHeaders headers)
      throws InterruptedException {
    var form = new Fields(body);
    String id = body.containsKey("copy") ? UUID.randomUUID().toString() : original;
    String version = body.containsKey("copy") ? "" : form.get("version");
    Notebook draft = Drafts.fromForm(form);
    if (draft.cells().size() > MAX_FORM_CELLS) {
      return render.error(
          413,
          SECTION,
          "Not saved",
          "A notebook can have at most " + NotebookStore.MAX_CELLS + " cells.",
          uri);
    }
    return switch (validateAndSave(id, version, draft, Caller.current().name())) {
      case Outcome.Written() ->
          Notice.done(uri, "notebooks/" + id, "Saved the notebook " + draft.title() + ".");
      case Outcome.Rejected(String reason) ->
          render.answer(422, unsaved(id, version, draft, reason, List.of()), uri, headers);
      case Outcome.Conflict(Stored current) -> {
        String reason =
            current.revisions().isEmpty()
                ? "The notebook was deleted while you were editing. Save again to" + " restore it."
                : "The notebook was changed while you were editing.";
        yield render.answer(
            409, unsaved(id, current.version(), draft, reason, revisions(current)), uri, headers);
      }
    };
  }

  private Outcome validateAndSave(String id, String version, Notebook draft, String author)
      throws InterruptedException {
    try {
      var _ = TimeRange.parse(draft.range(), draft.end());
    } catch (IllegalArgumentException e) {
      return new Outcome.Rejected("Invalid " + e.getMessage());
    }
    return store.write(RequestScope.current(), id, version, Optional.of(draft), author);
  }

  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @Path(ID + "/delete")
  public Response delete(
      @PathParam("id") String id, MultivaluedMap<String, String> body, @Context UriInfo uri)
      throws InterruptedException {
    return switch (store.write(
        RequestScope.current(),
        id,
        new Fields(body).get("version"),
        Optional.empty(),
        Caller.current().name())) {
      case Outcome.Written() ->
          Notice.done(
              uri, "notebooks", "Deleted the notebook " + new Fields(body).get("title") + ".");
      case Outcome.Rejected(String reason) ->
          render.error(503, SECTION, "Not deleted", reason, uri);
      case Outcome.Conflict _ ->
          render.error(
              409,
              SECTION,
              "Not deleted",
              "The notebook has changed since you opened it. Reload it and try" + " again.",
              uri);
    };
  }

  /// Renders a text cell that is being edited.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @Path("text")
  @RequiresRole(Role.VIEWER)
  public Response text(
      MultivaluedMap<String, String> body, @Context UriInfo uri, @Context HttpHeaders headers) {
    return render.answer(
        Page.still(
            "notebook-text",
            "Preview",
            SECTION,
            Map.of("html", Markdown.toHtml(new Fields(body).get("content")))),
        uri,
        headers);
  }

  private List<Saved> revisions(Stored stored) {
    return stored.revisions().stream().map(each -> Saved.of(each, clock.get())).toList();
  }

  private List<Choice> storages(Notebook notebook) {
    return Choice.of(rules.queries().storages(), notebook.storage());
  }

  private Page unsaved(
      String id, String version, Notebook draft, String problem, List<Saved> others) {
    return page(
        new NotebookView(id, version, draft, storages(draft), problem, Optional.empty(), others));
  }

  private static Page page(NotebookView view) {
    return Page.still(
        "notebook",
        view.saved().isPresent() ? view.notebook().title() : "Unsaved notebook",
        SECTION,
        view);
  }
}
