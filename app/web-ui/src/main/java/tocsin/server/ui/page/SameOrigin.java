package tocsin.server.ui.page;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.HttpHeaders;

import org.jspecify.annotations.Nullable;

import tocsin.server.http.ErrorShape;

import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/// Protects forms against cross-site request forgery. Checks `Sec-Fetch-Site`, then `Origin` or
/// `Referer`, and rejects a request that has none of them.
public final class SameOrigin {
    private static final String SITE = "Sec-Fetch-Site";

    private final String external;

    /// Accepts the origin `external` too: the scheme, host and port of the external URL.
    public SameOrigin(String external) {
        this.external = external.toLowerCase(Locale.ROOT);
    }

    /// Responds with 403 unless the form came from this server's pages.
    public void require(HttpHeaders headers) {
        if (!isSameOrigin(headers)) {
            throw new WebApplicationException(
                    ErrorShape.plain(
                            403,
                            "this form was not sent by a page of this server: its origin is "
                                    + describeOrigin(headers)
                                    + "\n",
                            List.of()));
        }
    }

    private boolean isSameOrigin(HttpHeaders headers) {
        boolean hasOrigin =
                headers.getHeaderString(SITE) != null || from(headers::getHeaderString) != null;
        return hasOrigin && !isForeign(headers::getHeaderString);
    }

    /// Whether the headers identify a cross-site request.
    ///
    /// @param headers returns a header's value, or null if it is missing
    boolean isForeign(Function<String, @Nullable String> headers) {
        String site = headers.apply(SITE);
        if (site != null) {
            return !site.equals("same-origin") && !site.equals("none");
        }
        String from = from(headers);
        String host = headers.apply(HttpHeaders.HOST);
        return from != null
                && !origin(from).equals(external)
                && (host == null || !authority(from).equalsIgnoreCase(host));
    }

    private static @Nullable String from(Function<String, @Nullable String> headers) {
        String origin = headers.apply("Origin");
        return origin == null ? headers.apply("Referer") : origin;
    }

    private static String describeOrigin(HttpHeaders headers) {
        String from = from(headers::getHeaderString);
        return from == null ? "not given" : origin(from);
    }

    private static String origin(String url) {
        try {
            URI uri = URI.create(url);
            return (uri.getScheme() + "://" + uri.getRawAuthority()).toLowerCase(Locale.ROOT);
        } catch (IllegalArgumentException e) {
            return "unreadable";
        }
    }

    private static String authority(String url) {
        try {
            String authority = URI.create(url).getRawAuthority();
            return authority == null ? "" : authority;
        } catch (IllegalArgumentException e) {
            return "";
        }
    }
}
