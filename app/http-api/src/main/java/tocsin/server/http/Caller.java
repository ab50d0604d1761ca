package tocsin.server.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MultivaluedMap;

import org.jspecify.annotations.Nullable;

import tocsin.config.web.Role;

/// The authenticated user of a request.
///
/// @param name empty if authentication is off
public record Caller(String name, Role role, Method method) {
    /// The request attribute in which [WebSecurity] stores the caller.
    public static final String ATTRIBUTE = "tocsin.caller";

    /// The caller when no users are configured.
    static final Caller ANONYMOUS = new Caller("", Role.ADMIN);

    private static final String NAME = "X-Tocsin-Caller";
    private static final String ROLE = "X-Tocsin-Caller-Role";
    private static final String METHOD = "X-Tocsin-Caller-Method";

    /// How a caller authenticated.
    public enum Method {
        NONE,
        PASSWORD,
        TOKEN,
        PROXY,
        SESSION
    }

    /// A caller without credentials.
    public Caller(String name, Role role) {
        this(name, role, Method.NONE);
    }

    static Caller of(@Nullable Object attribute) {
        return attribute instanceof Caller caller ? caller : ANONYMOUS;
    }

    /// Passes the caller to the resource in headers, replacing any that the client sent.
    void writeTo(MultivaluedMap<String, String> headers) {
        headers.remove(NAME);
        headers.remove(ROLE);
        if (!name.isEmpty()) {
            headers.putSingle(NAME, name);
            headers.putSingle(ROLE, role.word());
            headers.putSingle(METHOD, method.name());
        }
    }

    /// The caller of the current request.
    public static Caller of(HttpHeaders headers) {
        String name = headers.getHeaderString(NAME);
        String role = headers.getHeaderString(ROLE);
        return name == null || role == null
                ? ANONYMOUS
                : new Caller(name, Role.of(role), Method.valueOf(headers.getHeaderString(METHOD)));
    }
}
