package tocsin.layout.internal;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Optional;

/// A link whose title needs no escaping.
///
/// @param url an HTTP address, in which only `&` needs escaping in HTML or Slack
public record Link(String title, String url) {
    private static final int MAX_SIZE = 2_000;

    /// Empty unless the address is one of HTTP, and short enough.
    public static Optional<Link> of(String title, String address) {
        String text = address.strip();
        if (text.length() > MAX_SIZE
                || !(text.regionMatches(true, 0, "http://", 0, 7)
                        || text.regionMatches(true, 0, "https://", 0, 8))) {
            return Optional.empty();
        }
        var url = new StringBuilder(text.length());
        for (byte b : text.getBytes(StandardCharsets.UTF_8)) {
            if (b > ' ' && b < 0x7f && "<>|\"'`\\{}^".indexOf(b) < 0) {
                url.append((char) b);
            } else {
                HexFormat.of().withUpperCase().toHexDigits(url.append('%'), b);
            }
        }
        return Optional.of(new Link(title, url.toString()))
                .filter(link -> Lines.size(link.url) <= MAX_SIZE);
    }

    String line() {
        return title + ": " + url;
    }
}
