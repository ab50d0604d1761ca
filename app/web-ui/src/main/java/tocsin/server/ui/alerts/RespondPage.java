package tocsin.server.ui.alerts;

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
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.alert.Alert;
import tocsin.incident.Note;
import tocsin.labels.Fingerprint;
import tocsin.pipeline.PagesByHand;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.AckService;
import tocsin.server.member.services.PageService;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Phrases;
import tocsin.server.ui.page.Rendering;

/// `/respond`: the notes of an alert's group, and the forms that add one and that page somebody.
@Path("/respond")
@Scoped(Scoping.CONFINED)
public final class RespondPage {
  private static final int MAX_NOTES = 100;
  private static final int MAX_PAGES = 20;
  private static final int MAX_OTHERS = 20;

  private final AckService acks;
  private final PageService pages;
  private final Snapshots snapshots;
  private final Rendering render;

  public RespondPage(AckService acks, PageService pages, Snapshots snapshots, Rendering render) {
    this.acks = acks;
    this.pages = pages;
    this.snapshots = snapshots;
    this.render = render;
  }

  /// @param others stand for the group if the alert resolves while the form is open
  record Subject(
      String fingerprint,
      String name,
      int count,
      boolean hasOthers,
      List<Fingerprint> others,
      List<Dated<Note>> notes) {}

  record Dated<T>(T item, Ago ago) {}

  record Choice(String name, boolean selected) {}

  /// @param hasEnded whether the request names an alert that is not firing
  record Model(
      Optional<Subject> subject,
      boolean hasEnded,
      List<Choice> receivers,
      List<Dated<PagesByHand.Sent>> pages,
      String problem,
      String createdBy,
      String typedNote,
      String typedQuestion) {}

  @GET
  public Response show(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return render.answer(page(Fields.of(uri), ""), uri, headers);
  }

  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  public Response respond(
      MultivaluedMap<String, String> body, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    var form = new Fields(body);
    try {
      String done = body.containsKey("question") ? pageSomebody(form) : addNote(form);
      snapshots.invalidate();
      String next = alert(form).map(each -> each.fingerprint().toString()).orElse("");
      return Notice.done(uri, Link.to("respond").with("alert", next).toString(), done);
    } catch (IllegalArgumentException e) {
      return render.answer(
          422, page(form, "Nothing was sent or saved: " + e.getMessage() + "."), uri, headers);
    }
  }

  private String pageSomebody(Fields form) throws InterruptedException {
    pages.page(
        RequestScope.current(),
        form.get("receiver"),
        required(form.author(), "your name"),
        required(form.get("question"), "what you need"),
        alert(form));
    return "Paged " + form.get("receiver") + ". The list below will show who answers.";
  }

  private String addNote(Fields form) throws InterruptedException {
    List<Fingerprint> alert = alert(form).map(Alert::fingerprint).stream().toList();
    return acks.note(
            RequestScope.current(),
            form.get("only").isEmpty() ? acks.withGroups(RequestScope.current(), alert) : alert,
            required(form.author(), "your name"),
            required(form.get("text"), "a note"))
        .map(note -> "Added the note to " + Phrases.count(note.alerts().size(), "alert") + ".")
        .orElseThrow(() -> new IllegalArgumentException("the alert is no longer firing"));
  }

  private static String required(String text, String what) {
    if (text.isBlank() || text.length() > AckService.MAX_TEXT) {
      throw new IllegalArgumentException(
          "enter " + what + ", in at most " + AckService.MAX_TEXT + " characters");
    }
    return text.strip();
  }

  /// The first alert of a form that still fires.
  private Optional<Alert> alert(Fields form) throws InterruptedException {
    int candidates = form.get("only").isEmpty() ? 1 + MAX_OTHERS : 1;
    for (String text : form.all("alert").stream().limit(candidates).toList()) {
      Optional<Fingerprint> id = Snapshot.parseFingerprint(text);
      Optional<Alert> alert =
          id.isEmpty() ? Optional.empty() : acks.firing(RequestScope.current(), id.get());
      if (alert.isPresent()) {
        return alert;
      }
    }
    return Optional.empty();
  }

  private Rendering.Page page(Fields form, String problem) throws InterruptedException {
    Instant now = pages.now();
    Optional<Alert> alert = alert(form);
    var model =
        new Model(
            alert.isEmpty() ? Optional.empty() : Optional.of(subject(alert.get(), now)),
            alert.isEmpty() && !form.get("alert").isEmpty(),
            pages.receivers(RequestScope.current()).stream()
                .map(name -> new Choice(name, name.equals(form.get("receiver"))))
                .toList(),
            pages.recent(RequestScope.current()).stream()
                .limit(MAX_PAGES)
                .map(each -> new Dated<>(each, Ago.of(each.at(), now)))
                .toList(),
            problem,
            form.author(),
            form.get("text"),
            form.get("question"));
    return new Rendering.Page("respond", "Respond", "Alerts", 10, model);
  }

  private Subject subject(Alert alert, Instant now) throws InterruptedException {
    Set<Fingerprint> group =
        Set.copyOf(acks.withGroups(RequestScope.current(), List.of(alert.fingerprint())));
    return new Subject(
        alert.fingerprint().toString(),
        alert.title(),
        group.size(),
        group.size() > 1,
        group.stream()
            .filter(id -> !id.equals(alert.fingerprint()))
            .sorted()
            .limit(MAX_OTHERS)
            .toList(),
        acks.notes(RequestScope.current()).reversed().stream()
            .filter(note -> note.among(group).findAny().isPresent())
            .limit(MAX_NOTES)
            .map(note -> new Dated<>(note, Ago.of(note.at(), now)))
            .toList()
            .reversed());
  }
}
