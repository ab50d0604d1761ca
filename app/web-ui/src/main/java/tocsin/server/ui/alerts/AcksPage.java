package tocsin.server.ui.alerts;

import com.google.common.primitives.Longs;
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
import java.util.function.Predicate;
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
import tocsin.server.member.services.AckService.Acknowledged;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Rendering;

/// The forms that acknowledge and unacknowledge alerts. The fingerprint `selected` stands for the
/// alerts selected in the list.
@Path("/alerts/{fingerprint}/acknowledgement")
@Scoped(Scoping.CONFINED)
public final class AcksPage {
  private static final String SELECTED = "selected";
  private static final String NOT_FIRING = "No selected alert is firing.";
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
      // A group that a colleague has just acknowledged is no longer in a view of the others.
      AlertQuery view = AlertQuery.of(Fields.of(uri)).with("ack", "");
      List<Fingerprint> all = selected(target, form, view);
      Set<Fingerprint> ofGroups =
          target.equals(SELECTED)
              ? finder
                  .find(view)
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
          ? render.answer(404, draft(NOT_FIRING, target, form, uri), uri, headers)
          : Notice.done(uri, back(target, uri), result.sentence());
    } catch (IllegalArgumentException e) {
      return render.answer(
          422, draft(String.valueOf(e.getMessage()), target, form, uri), uri, headers);
    } finally {
      finder.snapshots().invalidate();
    }
  }

  private static Rendering.Page draft(String problem, String target, Fields form, UriInfo uri) {
    var draft =
        new Draft(
            problem,
            form.all("selectedAlert"),
            form.all("selectedGroup"),
            form.author(),
            form.get("comment"),
            form.get("duration"),
            back(target, uri));
    return Rendering.Page.still("acknowledge", "Acknowledge", "Alerts", draft);
  }

  /// The field `seen` is the time of the newest acknowledgement that the page knew. A later one
  /// stays, because the user has not seen who made it.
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
      List<Fingerprint> alerts = selected(target, form, AlertQuery.of(Fields.of(uri)));
      if (alerts.isEmpty()) {
        return render.error(404, "Alerts", "Nothing was changed", NOT_FIRING, uri, headers);
      }
      long seen = Objects.requireNonNullElse(Longs.tryParse(form.get("seen")), Long.MAX_VALUE);
      List<Acknowledged> held =
          alerts.stream()
              .map(AckResult.byAlert(acks, scope)::get)
              .filter(Objects::nonNull)
              .toList();
      Predicate<Acknowledged> wasSeen = each -> each.by().at().toEpochMilli() <= seen;
      List<Labels> ended =
          held.stream()
              .filter(wasSeen)
              .map(each -> each.alert().labels())
              .gather(
                  Gatherers.mapConcurrent(
                      AckResult.CONCURRENCY, alert -> end(alert, author, scope)))
              .flatMap(Optional::stream)
              .toList();
      String done;
      if (held.isEmpty()) {
        done = "Nothing was changed, because no selected alert is acknowledged.";
      } else if (ended.isEmpty()) {
        done = "Nothing was changed, because the acknowledgement has changed.";
      } else {
        done = "Removed the acknowledgement of " + AckResult.names(ended) + ".";
      }
      return Notice.done(
          uri,
          back(target, uri),
          done + AckResult.holders(held.stream().filter(wasSeen.negate()).toList()));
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

  private List<Fingerprint> selected(String target, Fields form, AlertQuery view)
      throws InterruptedException {
    if (!target.equals(SELECTED)) {
      return Snapshot.parseFingerprint(target).stream().toList();
    }
    List<ListedAlert> alerts = finder.find(view).selected(form);
    if (alerts.size() > MAX_ALERTS) {
      throw new IllegalArgumentException(
          "Select at most %d alerts at a time, or silence them.".formatted(MAX_ALERTS));
    }
    return alerts.stream().map(each -> each.alert().fingerprint()).toList();
  }

  private static String back(String target, UriInfo uri) {
    return target.equals(SELECTED) ? AlertQuery.of(Fields.of(uri)).href() : "alerts/" + target;
  }
}
