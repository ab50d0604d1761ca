package tocsin.server.ui.manual;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Map;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// `/runbooks`, which the shipped alerts on Tocsin itself link to. It shows the manual's reference
/// of built-in alerts below the console's list of problems.
@Path("/runbooks")
@Scoped(Scoping.SHARED)
public final class RunbooksPage {
  private static final String TITLE_END = "</h1>";

  private final Rendering render;

  public RunbooksPage(Rendering render) {
    this.render = render;
  }

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers) {
    String page = new String(ManualFiles.read("guides/problems.html").orElseThrow().bytes(), UTF_8);
    // Every link to another page of the site starts with the way to its top folder.
    String html =
        page.substring(page.indexOf(TITLE_END) + TITLE_END.length(), page.indexOf("</main>"))
            .replace("href=\"../", "href=\"" + Rendering.root(uri) + "manual/");
    return render.answer(
        Page.still("runbooks", "Runbooks", "", Map.of("html", html)), uri, headers);
  }
}
