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
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.AckService;
import tocsin.server.member.services.AckService.AckRequest;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Rendering;

/// The forms that acknowledge and unacknowledge alerts. The fingerprint `selected` stands for the
/// alerts selected in the list.
@Path("/alerts/{fingerprint}/acknowledgement")
@Scoped(Scoping.CONFINED)
public final class AcksPage {
  private static final String SELECTED = "selected";
  private static final int MAX_ALERTS = 20_000;

  private final AckService acks;
  private final AlertFinder finder;
  private final Rendering render;

  public AcksPage(AckService acks, AlertFinder finder, Rendering render) {
    this.acks = acks;
    this.finder = finder;
    this.render = render;
  }

  /// A form that was refused, as it was typed.
  record Draft(
      String problem,
      List<String> alerts,
      List<String> groups,
      String createdBy,
      String comment,
      String duration,
      String back) {}

  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  public Response acknowledge(
      @PathParam("fingerprint") String target,
      MultivaluedMap<String, String> body,
      @Context UriInfo uri,
      @Context HttpHeaders headers)
      throws InterruptedException {
    var form = new Fields(body);
    try {
      Optional<Scope> scope = RequestScope.current();
      AckRequest requested = requested(form);
      List<Fingerprint> all = selected(target, form, uri);
      Set<Fingerprint> ofGroups =
          target.equals(SELECTED)
              ? finder
                  .find(AlertQuery.of(Fields.of(uri)))
                  .inSelectedGroups(form)
                  .map(each -> each.alert().fingerprint())
                  .collect(Collectors.toSet())
              : Set.of();
      Map<Boolean, List<Fingerprint>> taken =
          all.stream().collect(Collectors.partitioningBy(ofGroups::contains));
      AckResult result =
          AckResult.taking(acks, scope, taken.getOrDefault(true, List.of()), requested)
              .and(AckResult.of(acks, scope, taken.getOrDefault(false, List.of()), requested));
      return result.isEmpty()
          ? notFiring(uri, headers)
          : Notice.done(uri, back(target, uri), result.sentence());
    } catch (IllegalArgumentException e) {
      var draft =
          new Draft(
              String.valueOf(e.getMessage()),
              form.all("selectedAlert"),
              body.getOrDefault("selectedGroup", List.of()),
              form.author(),
              form.get("comment"),
              form.get("duration"),
              back(target, uri));
      return render.answer(
          422, Rendering.Page.still("acknowledge", "Acknowledge", "Alerts", draft), uri, headers);
    } finally {
      finder.snapshots().invalidate();
    }
  }

  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @Path("end")
  public Response unacknowledge(
      @PathParam("fingerprint") String target,
      MultivaluedMap<String, String> body,
      @Context UriInfo uri,
      @Context HttpHeaders headers)
      throws InterruptedException {
    var form = new Fields(body);
    String author = form.author().isEmpty() ? "anonymous" : form.author();
    Optional<Scope> scope = RequestScope.current();
    try {
      List<Fingerprint> alerts = selected(target, form, uri);
      if (alerts.isEmpty()) {
        return notFiring(uri, headers);
      }
      List<Labels> ended =
          alerts.stream()
              .map(AckResult.byAlert(acks, scope)::get)
              .filter(Objects::nonNull)
              .map(each -> each.alert().labels())
              .gather(
                  Gatherers.mapConcurrent(
                      AckResult.CONCURRENCY, alert -> end(alert, author, scope)))
              .flatMap(Optional::stream)
              .toList();
      return Notice.done(
          uri,
          back(target, uri),
          ended.isEmpty()
              ? "Nothing was changed, because no selected alert is acknowledged."
              : "Removed the acknowledgement of " + AckResult.names(ended) + ".");
    } catch (IllegalArgumentException e) {
      return render.error(
          422, "Alerts", "Too many alerts", String.valueOf(e.getMessage()), uri, headers);
    } finally {
      finder.snapshots().invalidate();
    }
  }

  private Optional<Labels> end(Labels alert, String author, Optional<Scope> scope) {
    try {
      return acks.unacknowledge(scope, alert.fingerprint(), author)
          ? Optional.of(alert)
          : Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  private static AckRequest requested(Fields form) {
    if (form.author().isEmpty()) {
      throw new IllegalArgumentException("Enter your name to acknowledge an alert.");
    }
    if (Math.max(form.author().length(), form.get("comment").length()) > AckService.MAX_TEXT) {
      throw new IllegalArgumentException(
          "The name and the comment can have at most " + AckService.MAX_TEXT + " characters.");
    }
    return new AckRequest(
        form.author(), form.get("comment"), AckResult.duration(form.get("duration")));
  }

  private List<Fingerprint> selected(String target, Fields form, UriInfo uri)
      throws InterruptedException {
    if (!target.equals(SELECTED)) {
      return Snapshot.parseFingerprint(target).stream().toList();
    }
    List<ListedAlert> alerts = finder.find(AlertQuery.of(Fields.of(uri))).selected(form);
    if (alerts.size() > MAX_ALERTS) {
      throw new IllegalArgumentException(
          "Select at most %d alerts at a time, or silence them.".formatted(MAX_ALERTS));
    }
    return alerts.stream().map(each -> each.alert().fingerprint()).toList();
  }

  private static String back(String target, UriInfo uri) {
    return target.equals(SELECTED) ? AlertQuery.of(Fields.of(uri)).href() : "alerts/" + target;
  }

  private Response notFiring(UriInfo uri, HttpHeaders headers) {
    return render.error(
        404, "Alerts", "Nothing was changed", "No selected alert is firing.", uri, headers);
  }
}
