package tocsin.server.ui.page;

import jakarta.ws.rs.Consumes;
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
    // Without a path, the cookie applies below the console's root, also behind a proxy.
    return Response.fromResponse(
            Rendering.redirect(uri, Navigation.of(form.get("section")).currentPath()))
        .header(
            HttpHeaders.SET_COOKIE,
            "%s=%s; Max-Age=%s; HttpOnly; SameSite=Lax"
                .formatted(TeamPicker.COOKIE, choice, REMEMBERED.toSeconds()))
        .build();
  }
}
