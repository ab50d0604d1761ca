package tocsin.server.ui.manual;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Rendering;

/// `/manual/`: the manual of this version.
@Path("/manual")
@Scoped(Scoping.SHARED)
public final class ManualPages {
  private final Rendering render;

  public ManualPages(Rendering render) {
    this.render = render;
  }

  /// The links of the page are relative, so its address needs the final slash.
  @GET
  public Response contents(@Context UriInfo uri, @Context Request request) {
    return uri.getPath().endsWith("/")
        ? file("index.html", uri, request)
        : Rendering.redirect(uri, "manual/");
  }

  @GET
  @Path("{file: .+}")
  public Response file(
      @PathParam("file") String file, @Context UriInfo uri, @Context Request request) {
    return ManualFiles.read(file)
        .map(content -> Rendering.file(content.bytes(), content.mediaType(), request))
        .orElseGet(() ->
            render.error(
                404,
                "Manual",
                "No such page",
                "The manual of this version has no page at this address. Open the"
                    + " manual from the footer, and search for the subject.",
                uri));
  }
}
