package tocsin.server.ui.actions;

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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.config.web.Grant;
import tocsin.config.web.Role;
import tocsin.integration.AlertReference;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.alerts.AckResult;
import tocsin.server.ui.alerts.AlertQuery;
import tocsin.server.ui.alerts.AlertRow;
import tocsin.server.ui.alerts.Snapshots;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Phrases;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.TeamNarrowing;
import tocsin.server.ui.page.TypedDuration;

/// The confirmation page behind the links in a mail. Mail scanners open links, so only its form
/// changes anything.
@Path("/actions/{action: acknowledge|silence}")
@Scoped(Scoping.CONFINED)
@TeamNarrowing.Exempt
public final class ActionPage {
  private static final String SILENCE = "silence";
  private static final int MAX_TEXT = 4_096;
  private static final int MAX_ROWS = 100;

  private final MessageActions actions;
  private final Snapshots snapshots;
  private final Rendering render;

  public ActionPage(MessageActions actions, Snapshots snapshots, Rendering render) {
    this.actions = actions;
    this.snapshots = snapshots;
    this.render = render;
  }

  record Row(Fingerprint fingerprint, List<AlertRow.Chip> chips, String handling) {}

  record Input(String createdBy, String comment, String duration, String problem) {}

  record Model(
      boolean silences,
      Input input,
      List<Row> rows,
      boolean hasMore,
      List<Row> newer,
      String ended,
      boolean mayEdit) {
    boolean hasNewer() {
      return !newer.isEmpty();
    }
  }

  @GET
  public Response show(
      @PathParam("action") String action, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    return form(action, new Input("", "", action.equals(SILENCE) ? "2h" : "1d", ""), uri, headers);
  }

  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  public Response confirm(
      @PathParam("action") String action,
      MultivaluedMap<String, String> body,
      @Context UriInfo uri,
      @Context HttpHeaders headers)
      throws InterruptedException {
    Optional<AlertReference> alerts = selector(uri);
    if (alerts.isEmpty()) {
      return invalidLink(uri);
    }
    var fields = new Fields(body);
    try {
      var request =
          new MessageActions.Request(
              alerts.get(),
              fields.author(),
              fields.get("comment"),
              action.equals(SILENCE)
                  ? TypedDuration.parse(fields.get("duration"))
                  : AckResult.duration(fields.get("duration")));
      validate(request, action);
      MessageActions.Result result =
          action.equals(SILENCE) ? actions().silence(request) : actions().acknowledge(request);
      return Notice.done(
          uri,
          Link.to("actions/" + action).with("alerts", Fields.of(uri).get("alerts")).toString(),
          result.summary() + " until " + Phrases.time(result.until()) + ".");
    } catch (MessageActions.RejectedException | IllegalArgumentException e) {
      return form(
          action,
          new Input(
              fields.author(),
              fields.get("comment"),
              fields.get("duration"),
              String.valueOf(e.getMessage())),
          uri,
          headers);
    } finally {
      snapshots.invalidate();
    }
  }

  /// The form lists the alerts that confirming it would change, so it too has the scope in which
  /// the user may edit.
  private MessageActions actions() {
    return actions.within(
        Caller.current().grant(Role.EDITOR).map(Grant::scope).orElseGet(RequestScope::current));
  }

  private static void validate(MessageActions.Request request, String action) {
    if (request.author().isEmpty()) {
      throw new IllegalArgumentException("Enter your name.");
    }
    if (action.equals(SILENCE) && request.comment().isEmpty()) {
      throw new IllegalArgumentException("Enter a comment.");
    }
    if (Math.max(request.author().length(), request.comment().length()) > MAX_TEXT) {
      throw new IllegalArgumentException(
          "The name and the comment can have at most " + MAX_TEXT + " characters.");
    }
  }

  private Response form(String action, Input input, UriInfo uri, HttpHeaders headers)
      throws InterruptedException {
    Optional<AlertReference> selector = selector(uri);
    if (selector.isEmpty()) {
      return invalidLink(uri);
    }
    List<Labels> alerts = actions().firing(selector.get());
    Map<Fingerprint, String> handling = actions().handling(selector.get());
    boolean isPage = actions().pages(selector.get()).findAny().isPresent();
    boolean isRefused = isPage && action.equals(SILENCE) && !alerts.isEmpty();
    String ended = alerts.isEmpty() ? actions().notFiring(selector.get()) : "";
    var model =
        new Model(
            action.equals(SILENCE),
            input,
            rows(alerts, handling),
            alerts.size() > MAX_ROWS,
            rows(actions().newer(selector.get()), handling),
            isRefused ? MessageActions.PAGES_ARE_NOT_SILENCED : ended,
            Caller.current().grant(Role.EDITOR).isPresent());
    String title;
    if (isPage) {
      title = alerts.isEmpty() ? "The page has ended" : "Answer the page";
    } else if (alerts.isEmpty()) {
      title = "Nothing to " + action;
    } else {
      title =
          (model.silences() ? "Silence " : "Acknowledge ") + MessageActions.count(alerts.size());
    }
    return RequestScope.within(
        actions().scope(),
        () ->
            render.answer(
                input.problem().isEmpty() || alerts.isEmpty() ? 200 : 422,
                Rendering.Page.still("action", title, "Alerts", model),
                uri,
                headers));
  }

  private static Optional<AlertReference> selector(UriInfo uri) {
    return AlertReference.parse(Fields.of(uri).get("alerts"));
  }

  private Response invalidLink(UriInfo uri) {
    return render.error(
        400,
        "Alerts",
        "Incomplete link",
        "Copy the whole link from the mail, or find the alerts in the alert list.",
        uri);
  }

  private static List<Row> rows(List<Labels> alerts, Map<Fingerprint, String> handling) {
    return alerts.stream()
        .limit(MAX_ROWS)
        .map(alert ->
            new Row(
                alert.fingerprint(),
                AlertRow.chips(alert, AlertQuery.ALL),
                handling.getOrDefault(alert.fingerprint(), "")))
        .toList();
  }
}
