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
import java.util.HashSet;
import java.util.List;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.AckService;
import tocsin.server.ui.page.Fields;
import tocsin.server.ui.page.Notice;
import tocsin.server.ui.page.Rendering;

/// The form that ends alerts of event senders. The fingerprint `matching` stands for all that the
/// list shows with the same parameters.
@Path("/alerts/{fingerprint}/resolution")
@Scoped(Scoping.CONFINED)
public final class ResolvePage {
  private final AckService acks;
  private final AlertFinder finder;
  private final Snapshots snapshots;
  private final Rendering render;

  public ResolvePage(AckService acks, AlertFinder finder, Snapshots snapshots, Rendering render) {
    this.acks = acks;
    this.finder = finder;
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
    var ids = new HashSet<Fingerprint>();
    Snapshot.parseFingerprint(fingerprint).ifPresent(ids::add);
    if (fingerprint.equals("matching")) {
      AlertListing listing = finder.find(AlertQuery.of(Fields.of(uri)));
      if (listing.error().isEmpty()) {
        listing.alerts().forEach(each -> ids.add(each.alert().fingerprint()));
      }
    }
    List<Alert> ended =
        acks.resolve(
            RequestScope.current(),
            alert -> ids.contains(alert.fingerprint()),
            new Fields(body).author());
    snapshots.invalidate();
    if (ended.isEmpty()) {
      return render.error(
          404,
          "Alerts",
          "Nothing was resolved",
          "These alerts have ended, or are not from an event sender.",
          uri,
          headers);
    }
    String what = ended.size() == 1 ? ended.getFirst().title() : ended.size() + " alerts";
    return Notice.done(uri, "", "Resolved " + what + ".");
  }
}
