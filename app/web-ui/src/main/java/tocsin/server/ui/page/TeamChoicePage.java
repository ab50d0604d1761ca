package tocsin.server.ui.page;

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
import java.time.Duration;
import tocsin.config.web.Role;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// `/scope`: the form in the header that picks a team.
@Path("/scope")
@Scoped(Scoping.SHARED)
public final class TeamChoicePage {
  private static final Duration REMEMBERED = Duration.ofDays(365);

  private final TeamPicker picker;
  private final Rendering render;

  public TeamChoicePage(TeamPicker picker, Rendering render) {
    this.picker = picker;
    this.render = render;
  }

  /// Stores the choice, and returns to the section that the form was sent from.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  @RequiresRole(Role.VIEWER)
  public Response choose(MultivaluedMap<String, String> body, @Context UriInfo uri) {
    var form = new Fields(body);
    String choice = form.get("team");
    if (!picker.isValid(choice)) {
      return render.error(422, "Alerts", "No such team", "Pick a team from the list.", uri);
    }
    return picking(
        choice, Rendering.redirect(uri, Navigation.of(form.get("section")).currentPath()));
  }

  /// Picks all teams on the way to an alert that the picked team does not have, so that its forms
  /// work too. The address names the choice as well, for a browser that keeps no cookie.
  @GET
  public Response widen(@Context UriInfo uri) {
    String alert = Fields.of(uri).get("alert");
    return picking(
        TeamPicker.ALL,
        Notice.done(
            uri,
            Link.to(alert.matches("\\p{XDigit}{16}") ? "alerts/" + alert : "")
                .with(TeamPicker.PARAMETER, TeamPicker.ALL)
                .toString(),
            "The link leads outside the picked team, so all teams are shown now."));
  }

  /// Without a path, the cookie applies below the console's root, also behind a proxy.
  private static Response picking(String choice, Response response) {
    return Response.fromResponse(response)
        .header(
            HttpHeaders.SET_COOKIE,
            "%s=%s; Max-Age=%s; HttpOnly; SameSite=Lax"
                .formatted(TeamPicker.COOKIE, choice, REMEMBERED.toSeconds()))
        .build();
  }
}
