package tocsin.server.migration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;

/// The HTTP API of a Tocsin member or an Alertmanager on loopback.
public record Endpoint(int port) {
    public String url() {
        return "http://127.0.0.1:" + port;
    }

    public String get(String path) throws IOException {
        return send("GET", path, "");
    }

    public JsonNode json(String path) throws IOException {
        return new ObjectMapper().readTree(get(path));
    }

    /// Sends JSON that is written with single quotes, and throws on an error status.
    public String send(String method, String path, String body) throws IOException {
        var connection =
                (java.net.HttpURLConnection) URI.create(url() + path).toURL().openConnection();
        connection.setRequestMethod(method);
        connection.setRequestProperty("Content-Type", "application/json");
        connection.setRequestProperty("Accept", "*/*");
        connection.setRequestProperty("Connection", "close");
        connection.setReadTimeout(60_000);
        if (!body.isEmpty()) {
            connection.setDoOutput(true);
            connection.getOutputStream().write(body.replace('\'', '"').getBytes(UTF_8));
        }
        try (InputStream response = connection.getInputStream()) {
            return new String(response.readAllBytes(), UTF_8);
        }
    }

    /// Posts alerts that are written as `alertname/instance`.
    public void fire(String... alerts) throws IOException {
        post(Instant.now().plusSeconds(3600), alerts);
    }

    public void resolve(String... alerts) throws IOException {
        post(Instant.now(), alerts);
    }

    private void post(Instant end, String... alerts) throws IOException {
        var body = new StringJoiner(",", "[", "]");
        for (String alert : alerts) {
            String[] parts = alert.split("/", 2);
            body.add(
                    "{'labels':{'alertname':'%s','instance':'%s'},'startsAt':'%s','endsAt':'%s'}"
                            .formatted(parts[0], parts[1], Instant.now().minusMillis(500), end));
        }
        send("POST", "/api/v2/alerts", body.toString());
    }

    /// Creates a silence with every type of matcher, and returns its ID.
    public String silence(String name) throws IOException {
        String body =
                """
                {'matchers':[{'name':'alertname','value':'%s','isRegex':false},
                {'name':'b','value':'x','isRegex':false,'isEqual':false},
                {'name':'c','value':'x|y','isRegex':true,'isEqual':false},
                {'name':'instance','value':'.+','isRegex':true}],
                'startsAt':'%s','endsAt':'%s','createdBy':'ops','comment':'Zürich'}
                """
                        .formatted(name, Instant.now(), Instant.now().plusSeconds(3600));
        return new ObjectMapper()
                .readTree(send("POST", "/api/v2/silences", body))
                .path("silenceID")
                .asText();
    }

    /// The silences, without the field that older Alertmanagers lack.
    public Set<JsonNode> silences() throws IOException {
        return json("/api/v2/silences")
                .valueStream()
                .map(each -> ((ObjectNode) each).<JsonNode>without("annotations"))
                .collect(Collectors.toSet());
    }

    /// Retries until the assertions pass.
    public static void eventually(org.junit.jupiter.api.function.Executable assertions)
            throws Throwable {
        long deadline = System.nanoTime() + Duration.ofSeconds(60).toNanos();
        while (true) {
            try {
                assertions.execute();
                return;
            } catch (AssertionError | IOException e) {
                if (System.nanoTime() - deadline > 0) {
                    throw e;
                }
                Thread.sleep(100);
            }
        }
    }
}
