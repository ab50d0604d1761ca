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
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.server.api.events.EventAlerts;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Rendering;

/// The form that ends an alert of an event sender.
@Path("/alerts/{fingerprint}/resolution")
@Scoped(Scoping.CONFINED)
public final class ResolvePage {
  private final EventAlerts events;
  private final Snapshots snapshots;
  private final Rendering render;

  public ResolvePage(EventAlerts events, Snapshots snapshots, Rendering render) {
    this.events = events;
    this.snapshots = snapshots;
    this.render = render;
  }

  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  public Response resolve(
      @PathParam("fingerprint") String fingerprint,
      MultivaluedMap<String, String> body,
      @Context UriInfo uri,
      @Context HttpHeaders headers)
      throws InterruptedException {
    Optional<Fingerprint> id = Snapshot.parseFingerprint(fingerprint);
    Optional<Alert> ended =
        id.isEmpty() ? Optional.empty() : events.resolveByHand(id.get(), new Fields(body).author());
    snapshots.invalidate();
    return ended
        .map(alert -> Notice.done(uri, "", "Resolved " + alert.name() + "."))
        .orElseGet(() ->
            render.error(
                404,
                "Alerts",
                "Nothing was resolved",
                "This alert has ended, or is not from an event sender.",
                uri,
                headers));
  }
}
