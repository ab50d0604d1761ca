package tocsin.server.http;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;

import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.PreEncodedHttpField;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.util.Callback;

import tocsin.config.web.Role;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPOutputStream;

/// Answers forms by their shortcut, and sends all other requests on.
final class FormShortcuts extends Handler.Wrapper {
    private static final String FORM = "application/x-www-form-urlencoded";
    private static final int LARGEST = 64 << 10;
    private static final int BUFFER = 16 << 10;
    private static final HttpField JSON =
            new PreEncodedHttpField(HttpHeader.CONTENT_TYPE, "application/json");

    private static final List<String> VARY = List.of("Origin", "Accept-Encoding");

    private final Map<String, FormShortcut> shortcuts = new HashMap<>();

    FormShortcuts(String prefix, List<FormShortcut> ways, Handler application) {
        super(application);
        ways.forEach(way -> shortcuts.put(prefix + way.path(), way));
    }

    @Override
    public boolean handle(
            Request request, org.eclipse.jetty.server.Response response, Callback callback)
            throws Exception {
        FormShortcut way =
                request.getMethod().equals("POST")
                        ? shortcuts.get(Request.getPathInContext(request))
                        : null;
        if (way == null || !way.isOpen() || !isPlain(request) || !mayView(request)) {
            return super.handle(request, response, callback);
        }
        byte[] form = Shortcuts.body(request, (int) request.getLength());
        Response answer;
        try {
            answer = way.answer(form, request);
        } catch (RuntimeException _) {
            // The long way fails too, and knows what to say and to log.
            var again = new Shortcuts.Replayed(request, form);
            return super.handle(again, response, callback);
        }
        write(request, answer, response);
        callback.succeeded();
        return true;
    }

    private static void write(
            Request request, Response answer, org.eclipse.jetty.server.Response response)
            throws IOException {
        response.setStatus(answer.getStatus());
        response.getHeaders().put(JSON);
        response.getHeaders().put(HttpHeader.VARY.asString(), VARY);
        var gathering = new Gathering(response);
        var entity = (StreamingOutput) answer.getEntity();
        if (request.getHeaders().contains(HttpHeader.ACCEPT_ENCODING)) {
            response.getHeaders().put(HttpHeader.CONTENT_ENCODING, "gzip");
            var packed = new GZIPOutputStream(gathering, BUFFER);
            entity.write(packed);
            packed.finish();
        } else {
            entity.write(gathering);
        }
        gathering.end();
    }

    /// Who may not is told so on the long way.
    private static boolean mayView(Request request) {
        return Caller.of(request.getAttribute(Caller.ATTRIBUTE)).role().includes(Role.VIEWER);
    }

    private static boolean isPlain(Request request) {
        var headers = request.getHeaders();
        String encodings = headers.get(HttpHeader.ACCEPT_ENCODING);
        return FORM.equals(headers.get(HttpHeader.CONTENT_TYPE))
                && request.getLength() > 0
                && request.getLength() <= LARGEST
                && request.getHttpURI().getQuery() == null
                && (encodings == null || encodings.startsWith("gzip"))
                && !headers.contains(HttpHeader.ORIGIN)
                && !headers.contains(HttpHeader.CONTENT_ENCODING);
    }

    /// Keeps what was written last until more comes: a small answer goes out at once, with its
    /// length.
    private static final class Gathering extends OutputStream {
        private final Content.Sink sink;
        private final byte[] held = new byte[BUFFER];
        private int used;

        Gathering(Content.Sink sink) {
            this.sink = sink;
        }

        @Override
        public void write(int octet) throws IOException {
            write(new byte[] {(byte) octet}, 0, 1);
        }

        @Override
        public void write(byte[] from, int start, int length) throws IOException {
            if (length > held.length - used) {
                Content.Sink.write(sink, false, ByteBuffer.wrap(held, 0, used));
                used = 0;
            }
            if (length > held.length) {
                Content.Sink.write(sink, false, ByteBuffer.wrap(from, start, length));
                return;
            }
            System.arraycopy(from, start, held, used, length);
            used += length;
        }

        /// Not by closing: an answer that breaks off must not look whole.
        void end() throws IOException {
            Content.Sink.write(sink, true, ByteBuffer.wrap(held, 0, used));
        }
    }
}
