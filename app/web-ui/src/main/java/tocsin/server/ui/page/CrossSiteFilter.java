package tocsin.server.ui.page;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;

import tocsin.server.http.JsonAnswer;

import java.util.Set;

/// Rejects cross-site writes to Tocsin's API, which a browser would send with the user's
/// credentials. Other clients send no origin and pass. The upstream APIs need no check, because
/// their content types require a CORS preflight.
public final class CrossSiteFilter implements ContainerRequestFilter {
    private static final Set<String> SAFE_METHODS = Set.of("GET", "HEAD", "OPTIONS");

    private final SameOrigin origin;

    public CrossSiteFilter(SameOrigin origin) {
        this.origin = origin;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        if (request.getUriInfo().getPath().startsWith("api/tocsin/")
                && !SAFE_METHODS.contains(request.getMethod())
                && origin.isForeign(request::getHeaderString)) {
            throw JsonAnswer.refused(403, "cross-site requests are not allowed");
        }
    }
}
