package tocsin.server.http;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.server.Server;
import org.jspecify.annotations.Nullable;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;

/// What a [ShortConnection] answers, as bytes. That of a success changes once a second, with the
/// date, and is kept until then.
final class ShortAnswers {
    private final Server server;
    private volatile @Nullable Kept kept;

    /// An answer, the way that gives it, and the date in it.
    private record Kept(Shortcut way, HttpField date, byte[] bytes) {}

    ShortAnswers(Server server) {
        this.server = server;
    }

    ByteBuffer taken(Shortcut way) {
        HttpField date = server.getDateField();
        Kept last = kept;
        if (last == null || !last.way().equals(way) || !last.date().equals(date)) {
            last = new Kept(way, date, head("200 OK", way, date, 0, "").getBytes(ISO_8859_1));
            kept = last;
        }
        return ByteBuffer.wrap(last.bytes());
    }

    ByteBuffer takenInPart(Shortcut way, String json) {
        byte[] body = json.getBytes(UTF_8);
        String type = "Content-Type: application/json\r\n";
        var bytes = new ByteArrayOutputStream();
        bytes.writeBytes(
                head("400 Bad Request", way, server.getDateField(), body.length, type)
                        .getBytes(ISO_8859_1));
        bytes.writeBytes(body);
        return ByteBuffer.wrap(bytes.toByteArray());
    }

    private static String head(
            String status, Shortcut way, HttpField date, int length, String more) {
        var head = new StringBuilder("HTTP/1.1 ").append(status).append("\r\nDate: ");
        head.append(date.getValue()).append("\r\n").append(more);
        way.headers(/* isForeign= */ false)
                .forEach((name, value) ->
                        head.append(name).append(": ").append(value).append("\r\n"));
        return head.append("Content-Length: ").append(length).append("\r\n\r\n").toString();
    }
}
