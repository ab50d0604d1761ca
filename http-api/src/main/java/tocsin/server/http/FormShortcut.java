package tocsin.server.http;

import jakarta.ws.rs.core.Response;

import org.eclipse.jetty.server.Request;

/// A way past the application for questions that dashboards ask all the time: a form posted to a
/// path, answered in JSON. Finding the resource costs more than a small question does. Whatever is
/// unusual about a request goes the long way, and so must mean the same there.
public interface FormShortcut {
    /// The path, below the prefix.
    String path();

    /// Whether it leads to the same answer now as the long way.
    default boolean isOpen() {
        return true;
    }

    /// Answers as the resource does; for whoever may view.
    ///
    /// @param client the request, for those who watch whether its client hangs up
    Response answer(byte[] form, Request client);
}
