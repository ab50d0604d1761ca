package tocsin.server.http;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.util.Arrays;
import java.util.List;

/// The head of a request, read from bytes by who knows only one kind of it: what well-behaved
/// senders of alerts write. Anything else is strange, and means no harm.
sealed interface ShortRequest {
    /// There is not enough of it yet to tell.
    record Incomplete() implements ShortRequest {}

    /// Somebody else has to read it.
    record Strange() implements ShortRequest {}

    /// A body for a shortcut.
    ///
    /// @param from where the body begins
    /// @param to where it will end
    record Post(Shortcut way, int from, int to) implements ShortRequest {}

    /// The first line of the requests that a shortcut takes.
    record Line(byte[] bytes, Shortcut way) {
        Line(String path, Shortcut way) {
            this(("POST " + path + " HTTP/1.1\r\n").getBytes(US_ASCII), way);
        }
    }

    /// Reads a head.
    ///
    /// @param length of what there is in `bytes`
    static ShortRequest read(byte[] bytes, int length, List<Line> lines) {
        for (Line line : lines) {
            int first = line.bytes().length;
            int common = Math.min(first, length);
            if (Arrays.equals(bytes, 0, common, line.bytes(), 0, common)) {
                return common < first
                        ? new Incomplete()
                        : new Fields(bytes, length).read(first, line.way());
            }
        }
        return new Strange();
    }

    /// Reads the fields of a head.
    final class Fields {
        private static final int MOST_DIGITS = 9;

        private final byte[] bytes;
        private final int end;
        private int seen;
        private int body = -1;

        private Fields(byte[] bytes, int end) {
            this.bytes = bytes;
            this.end = end;
        }

        private ShortRequest read(int first, Shortcut way) {
            int at = first;
            while (true) {
                int colon = -1;
                int to = at;
                while (to < end && bytes[to] != '\r') {
                    if (colon < 0 && bytes[to] == ':') {
                        colon = to;
                    }
                    to++;
                }
                if (to + 1 >= end) {
                    return new Incomplete();
                }
                if (bytes[to + 1] != '\n') {
                    return new Strange();
                }
                if (to == at) {
                    boolean isWhole = (seen & 7) == 7 && body > 0;
                    return isWhole ? new Post(way, at + 2, at + 2 + body) : new Strange();
                }
                if (colon < 0 || !isKnown(at, colon, blankless(colon + 1, to), to)) {
                    return new Strange();
                }
                at = to + 2;
            }
        }

        private int blankless(int from, int to) {
            int at = from;
            while (at < to && bytes[at] == ' ') {
                at++;
            }
            return at;
        }

        /// Whether a field means nothing, or what it always means.
        private boolean isKnown(int name, int colon, int from, int to) {
            return switch (colon - name) {
                case 4 -> is("host", name, colon) && isFirst(1) && isHost(from, to);
                case 6 ->
                        is("accept", name, colon)
                                && (is("*/*", from, to) || is("application/json", from, to));
                case 10 ->
                        is("user-agent", name, colon)
                                || (is("connection", name, colon) && is("keep-alive", from, to));
                case 12 ->
                        is("content-type", name, colon)
                                && isFirst(2)
                                && is("application/json", from, to);
                case 14 -> is("content-length", name, colon) && isFirst(4) && isLength(from, to);
                case 15 -> is("accept-encoding", name, colon);
                default -> false;
            };
        }

        private boolean isFirst(int bit) {
            boolean first = (seen & bit) == 0;
            seen |= bit;
            return first;
        }

        private boolean isHost(int from, int to) {
            for (int at = from; at < to; at++) {
                byte each = bytes[at];
                if (!Character.isLetterOrDigit(each) && ".-_:[]".indexOf(each) < 0) {
                    return false;
                }
            }
            return from < to;
        }

        private boolean isLength(int from, int to) {
            body = 0;
            for (int at = from; at < to; at++) {
                int digit = bytes[at] - '0';
                if (digit < 0 || digit > 9) {
                    return false;
                }
                body = 10 * body + digit;
            }
            return from < to && to - from <= MOST_DIGITS;
        }

        /// Whether bytes are a text in small letters, whatever letters they are.
        private boolean is(String text, int from, int to) {
            if (to - from != text.length()) {
                return false;
            }
            for (int i = 0; i < text.length(); i++) {
                int each = bytes[from + i];
                if ((each >= 'A' && each <= 'Z' ? each + 32 : each) != text.charAt(i)) {
                    return false;
                }
            }
            return true;
        }
    }
}
