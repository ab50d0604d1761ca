package tocsin.server.http;

import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;

import tocsin.config.web.Role;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Runs the [FastPathHandler]s, and passes all other requests to Jersey.
final class FastPathRouter extends Handler.Wrapper {
    private final Map<String, FastPathHandler> handlers = new HashMap<>();
    private final Roles roles;
    private final Deadlines deadlines;
    private final BodyMemoryBudget bodies;

    FastPathRouter(
            String prefix,
            List<FastPathHandler> endpoints,
            Roles roles,
            Deadlines deadlines,
            BodyMemoryBudget bodies) {
        for (FastPathHandler endpoint : endpoints) {
            handlers.put(prefix + endpoint.path(), endpoint);
            handlers.put(prefix + endpoint.path() + "/", endpoint);
        }
        this.roles = roles;
        this.deadlines = deadlines;
        this.bodies = bodies;
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        FastPathHandler handler =
                request.getMethod().equals("POST")
                        ? handlers.get(Request.getPathInContext(request))
                        : null;
        if (handler == null) {
            return super.handle(request, response, callback);
        }
        Exception failure = null;
        Deadlines.Deadline deadline = deadlines.start();
        try (deadline;
                var account = bodies.priorityAccount()) {
            handler.checkHeaders(request.getHeaders());
            roles.require(Caller.of(request.getAttribute(Caller.ATTRIBUTE)), Role.EDITOR);
            try (var body = Content.Source.asInputStream(request)) {
                handler.post(account.metered(body));
            }
        } catch (IOException | InterruptedException | RuntimeException e) {
            failure = e;
        }
        handler.addHeaders(request.getHeaders(), response.getHeaders());
        if (failure == null) {
            response.write(true, null, callback);
        } else if (deadline.isExceeded()) {
            send(ErrorShape.plain(503, deadlines.message(), List.of()), response, callback);
        } else {
            String type = request.getHeaders().get(HttpHeader.CONTENT_TYPE);
            var failed =
                    new Errors.FailedRequest(handler.errorShape(), handler.path(), "POST", type);
            send(Errors.toResponse(failure, failed), response, callback);
        }
        return true;
    }

    private static void send(
            jakarta.ws.rs.core.Response error, Response response, Callback callback) {
        response.setStatus(error.getStatus());
        error.getStringHeaders().forEach(response.getHeaders()::put);
        Content.Sink.write(response, true, (String) error.getEntity(), callback);
    }
}
