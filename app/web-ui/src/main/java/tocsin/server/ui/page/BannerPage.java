package tocsin.server.ui.page;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.Rendering.Page;

import java.util.Map;

/// `/banner`: every open page polls this, which also detects a lost connection.
@Path("/banner")
@Scoped(Scoping.CONFINED)
public final class BannerPage {
    private final Rendering render;

    public BannerPage(Rendering render) {
        this.render = render;
    }

    @GET
    public Response page(@Context UriInfo uri, @Context HttpHeaders headers) {
        return render.answer(Page.still("banner", "Health", "Status", Map.of()), uri, headers);
    }
}
