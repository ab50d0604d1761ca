package tocsin.server.ui.alerts;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.alert.Alert;
import tocsin.alert.EventLabels;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Link;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;
import tocsin.server.ui.page.TeamPicker;

/// `/alerts/{fingerprint}`: one alert, with its rule's graph and the explanation of its
/// notifications.
@Path("/alerts/{fingerprint}")
@Scoped(Scoping.CONFINED)
public final class AlertPage {
  private final Snapshots snapshots;
  private final AlertRules rules;
  private final Rendering render;

  public AlertPage(Snapshots snapshots, AlertRules rules, Rendering render) {
    this.snapshots = snapshots;
    this.rules = rules;
    this.render = render;
  }

  record Model(
      AlertRow alert,
      Ago updated,
      Ago ends,
      boolean acknowledged,
      long seen,
      boolean isEvent,
      String silenceHref,
      List<ReceiverLink> receivers,
      Optional<Graph> graph) {}

  record ReceiverLink(String receiver, String href) {}

  record Graph(String expression, String href) {}

  @GET
  public Response page(
      @PathParam("fingerprint") String fingerprint,
      @Context UriInfo uri,
      @Context HttpHeaders headers)
      throws InterruptedException {
    Snapshot snapshot = snapshots.latest();
    ListedAlert listed = snapshot.find(fingerprint).orElse(null);
    if (listed == null) {
      if (!Rendering.isLive(headers)
          && !uri.getQueryParameters().containsKey(TeamPicker.PARAMETER)
          && !RequestScope.current().equals(TeamPicker.viewable())
          && snapshots.latest(TeamPicker.viewable()).find(fingerprint).isPresent()) {
        return Rendering.redirect(uri, "scope?alert=" + fingerprint);
      }
      return render.answer(
          404,
          Page.still(
              "alert-resolved",
              "Alert",
              "Alerts",
              Map.of("fingerprint", Snapshot.parseFingerprint(fingerprint))),
          uri,
          headers);
    }
    Alert alert = listed.alert();
    var model =
        new Model(
            AlertRow.of(listed, snapshot, AlertQuery.ALL, Set.of()),
            Ago.of(alert.updatedAt(), snapshot.at()),
            Ago.of(alert.endsAt(), snapshot.at()),
            listed.ack().isPresent(),
            ListedAlert.newestAck(List.of(listed)),
            EventLabels.isEvent(alert.labels()),
            Link.to("silences/new").with("filter", AlertQuery.text(alert.labels())).toString(),
            listed.view().receivers().stream()
                .distinct()
                .map(name -> new ReceiverLink(name, AlertQuery.ALL.with("receiver", name).href()))
                .toList(),
            rules
                .find(RequestScope.current(), alert)
                .map(rule -> new Graph(rule.expression(), rule.graphHref(snapshot.at()))));
    return render.answer(
        new Page(
            "alert",
            EventLabels.hasGenericName(alert.labels()) ? alert.title() : model.alert().name(),
            "Alerts",
            5,
            model),
        uri,
        headers);
  }
}
