package tocsin.server.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;

import org.junit.jupiter.api.Test;

import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.LoopbackServer;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;

class CrossSiteFilterTest {
    @Path("/api/tocsin/v1/acks")
    public static final class Acks {
        @GET
        public String look() {
            return "some";
        }

        @POST
        public String act(String body) {
            return "done: " + body;
        }
    }

    private static int post(HttpServer server, String... headers) throws Exception {
        int port = server.addresses().getFirst().getPort();
        HttpRequest.Builder request =
                HttpRequest.newBuilder(
                                URI.create("http://127.0.0.1:" + port + "/api/tocsin/v1/acks"))
                        .POST(BodyPublishers.ofString("{}"));
        for (int i = 0; i < headers.length; i += 2) {
            request.header(headers[i], headers[i + 1]);
        }
        try (var client = HttpClient.newHttpClient()) {
            return client.send(request.build(), BodyHandlers.ofString()).statusCode();
        }
    }

    @Test
    void rejectsOnlyCrossSiteWrites() throws Exception {
        List<Object> pages =
                List.of(
                        new Errors(List.of()),
                        new CrossSiteFilter(new SameOrigin("https://am")),
                        new Acks());
        try (var server = LoopbackServer.start("", pages, new PrometheusRegistry())) {
            assertThat(post(server, "Sec-Fetch-Site", "cross-site")).isEqualTo(403);
            assertThat(post(server, "Sec-Fetch-Site", "same-site")).isEqualTo(403);
            assertThat(post(server, "Origin", "https://evil.example")).isEqualTo(403);
            assertThat(post(server, "Origin", "null")).isEqualTo(403);
            assertThat(post(server, "Origin", "https://am")).isEqualTo(200);
            assertThat(post(server, "Sec-Fetch-Site", "same-origin")).isEqualTo(200);
            assertThat(post(server)).isEqualTo(200);
        }
    }
}
