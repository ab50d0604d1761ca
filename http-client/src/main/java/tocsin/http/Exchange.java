package tocsin.http;

import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.client.Result;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpField;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.jspecify.annotations.Nullable;

import tocsin.url.WebUrl;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// One request and what came back of it: the status as soon as the headers are all there, and of
/// the body no more than the limit, however slowly or endlessly it comes.
final class Exchange implements Response.Listener {
    private static final Pattern ACCESS_TOKEN = Pattern.compile("[?&]access_token=([^&]+)");
    private static final int SHORTEST_LOGIN = 4;

    private final CompletableFuture<Raw> done = new CompletableFuture<>();
    private final ByteArrayOutputStream body = new ByteArrayOutputStream();
    private final int limit;
    private final List<String> logins;
    private boolean headed;
    private boolean full;

    private Exchange(int limit, List<String> logins) {
        this.limit = limit;
        this.logins = logins;
    }

    /// The answer did not come in time.
    static final class LateException extends SocketTimeoutException {
        private static final long serialVersionUID = 1L;

        LateException() {
            super("no answer in time");
        }
    }

    /// A request.
    ///
    /// @param whole limits the whole exchange; zero for no limit
    /// @param idle limits each wait for data
    record Question(
            String method,
            URI url,
            byte[] body,
            List<HttpField> headers,
            Duration whole,
            Duration idle) {
        /// What identifies us in it: tokens that nobody wrote into the configuration, too.
        private List<String> logins() {
            var logins = new ArrayList<String>();
            for (HttpField header : headers) {
                if (header.getHeader() == HttpHeader.AUTHORIZATION) {
                    String value = header.getValue();
                    logins.add(value.substring(value.indexOf(' ') + 1));
                }
            }
            Matcher token = ACCESS_TOKEN.matcher(url.toString());
            while (token.find()) {
                logins.add(token.group(1));
            }
            return logins;
        }
    }

    /// What came back.
    ///
    /// @param broken why the body is not all there, when time or the connection ended before it
    /// @param cut whether the body is longer than the limit
    /// @param logins what identified us, which a server may repeat
    record Raw(
            int status,
            HttpFields headers,
            byte[] body,
            @Nullable IOException broken,
            boolean cut,
            List<String> logins) {
        /// The body without what identified us.
        String text() {
            String text = new String(body, StandardCharsets.UTF_8);
            for (String login : logins) {
                text = login.length() < SHORTEST_LOGIN ? text : text.replace(login, "<secret>");
            }
            return text;
        }
    }

    static Raw run(HttpClient client, Question question, int limit)
            throws IOException, InterruptedException {
        var exchange = new Exchange(limit, question.logins());
        Request request;
        try {
            request = request(client, question.url()).method(question.method());
        } catch (IllegalArgumentException e) {
            throw new UnsendableException("the URL <redacted> cannot be used");
        }
        request.timeout(question.whole().toMillis(), TimeUnit.MILLISECONDS);
        request.idleTimeout(question.idle().toMillis(), TimeUnit.MILLISECONDS);
        request.headers(fields -> question.headers().forEach(fields::add));
        if (question.body().length > 0) {
            request.body(new BytesRequestContent(question.body()));
        }
        request.send(exchange);
        try {
            return exchange.done.get();
        } catch (InterruptedException e) {
            var _ = request.abort(e);
            throw e;
        } catch (ExecutionException e) {
            throw io(e.getCause() == null ? e : e.getCause());
        }
    }

    /// Jetty takes hosts with a `_` when they are told beside the URL, not in it.
    private static Request request(HttpClient client, URI url) {
        if (url.getHost() != null) {
            return client.newRequest(url);
        }
        String host = WebUrl.host(url).orElseThrow(IllegalArgumentException::new);
        int port = WebUrl.port(url);
        String server = Pattern.quote("//" + url.getRawAuthority());
        URI elsewhere = URI.create(url.toString().replaceFirst(server, "//elsewhere"));
        Request request = client.newRequest(elsewhere).host(host);
        return port < 0 ? request : request.port(port);
    }

    @Override
    public void onHeaders(Response response) {
        headed = true;
    }

    @Override
    public void onContent(Response response, ByteBuffer content) {
        int room = limit - body.size();
        var bytes = new byte[Math.min(room, content.remaining())];
        content.get(bytes);
        body.writeBytes(bytes);
        if (content.hasRemaining()) {
            full = true;
            var _ = response.abort(new IOException("more than " + limit + " bytes of answer"));
        }
    }

    @Override
    public void onComplete(Result result) {
        Response response = result.getResponse();
        Throwable failure = result.getResponseFailure();
        if (headed) {
            boolean whole = failure == null || full;
            done.complete(
                    new Raw(
                            response.getStatus(),
                            response.getHeaders(),
                            body.toByteArray(),
                            whole ? null : io(failure),
                            full,
                            logins));
        } else {
            done.completeExceptionally(result.getFailure());
        }
    }

    private static IOException io(Throwable failure) {
        return switch (failure) {
            case TimeoutException late -> {
                var timeout = new LateException();
                timeout.initCause(late);
                yield timeout;
            }
            case IOException io -> io;
            case HttpException bad ->
                    new SayableException("the answer is no HTTP: " + bad.getReason(), failure);
            default -> new SayableException(failure.getClass().getSimpleName(), failure);
        };
    }
}
