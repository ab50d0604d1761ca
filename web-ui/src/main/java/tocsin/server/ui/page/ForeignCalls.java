package tocsin.server.ui.page;

import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;

import tocsin.server.http.JsonAnswer;

import java.util.Set;

/// Refuses what pages of another site make a browser ask of Tocsin's own API, with the login that
/// the browser remembers. Programs do not say where they come from, and are let through; upstream's
/// APIs take no types that a page can send without asking first.
public final class ForeignCalls implements ContainerRequestFilter {
    private static final Set<String> HARMLESS = Set.of("GET", "HEAD", "OPTIONS");

    private final SameOrigin origin;

    public ForeignCalls(SameOrigin origin) {
        this.origin = origin;
    }

    @Override
    public void filter(ContainerRequestContext request) {
        if (request.getUriInfo().getPath().startsWith("api/tocsin/")
                && !HARMLESS.contains(request.getMethod())
                && origin.isForeign(request::getHeaderString)) {
            throw JsonAnswer.refused(403, "a page of another site asked for this");
        }
    }
}
