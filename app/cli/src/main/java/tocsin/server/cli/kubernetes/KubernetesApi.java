package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.databind.JsonNode;

import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.output.Json;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The few requests that the sidecar sends to Kubernetes.
record KubernetesApi(ApiServer server) {
    private static final int PAGE_SIZE = 25;

    /// An answer that a retry will not change, unlike the other failures.
    static final class RefusedException extends IOException {
        private static final long serialVersionUID = 1L;

        RefusedException(String message) {
            super(message);
        }
    }

    /// The objects of a kind. Never returns a partial list.
    ///
    /// @param namespace empty for all
    List<JsonNode> list(ObjectKind kind, String namespace, String selector) throws IOException {
        return list(kind.path(namespace), "labelSelector=" + encode(selector), kind.missing());
    }

    /// One object. It needs only the permission to list.
    Optional<JsonNode> find(ObjectKind kind, String namespace, String name) throws IOException {
        String query = "fieldSelector=" + encode("metadata.name=" + name);
        return list(kind.path(namespace), query, kind.missing()).stream().findFirst();
    }

    List<String> namespaces(String selector) throws IOException {
        return list("/api/v1/namespaces", "labelSelector=" + encode(selector), "no such API")
                .stream()
                .map(namespace -> namespace.at("/metadata/name").asText())
                .toList();
    }

    private List<JsonNode> list(String path, String query, String missing) throws IOException {
        var items = new ArrayList<JsonNode>();
        String next = "";
        do {
            JsonNode page =
                    get(path + "?limit=" + PAGE_SIZE + "&" + query + "&continue=" + encode(next))
                            .orElseThrow(() -> new RefusedException(missing + " (status 404)"));
            if (!page.path("items").isArray()) {
                throw new IOException("the response is not a Kubernetes list");
            }
            page.path("items").forEach(items::add);
            next = page.at("/metadata/continue").asText("");
        } while (!next.isEmpty());
        return items;
    }

    /// An object or a list; empty if it does not exist.
    Optional<JsonNode> get(String path) throws IOException {
        ApiServer.Response response = send(() -> server.get(path));
        if (response.status() == 404) {
            return Optional.empty();
        }
        if (response.status() != 200) {
            throw failure(response);
        }
        try {
            return Optional.of(Json.MAPPER.readTree(response.body()));
        } catch (JacksonException _) {
            // The parser's message can quote a Secret.
            throw new IOException("the response is not JSON");
        }
    }

    /// Creates an object, unless one has its name.
    ///
    /// @return whether it was created
    boolean create(String path, JsonNode object) throws IOException {
        ApiServer.Response response = send(() -> server.postJson(path, object.toString()));
        if (response.status() / 100 != 2 && response.status() != 409) {
            throw failure(response);
        }
        return response.status() != 409;
    }

    private static ApiServer.Response send(Supplier<ApiServer.Response> request)
            throws IOException {
        try {
            return request.get();
        } catch (CommandException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static IOException failure(ApiServer.Response response) {
        String message = "status " + response.status() + ": " + reason(response.body().strip());
        return List.of(400, 403, 422).contains(response.status())
                ? new RefusedException(message)
                : new IOException(message);
    }

    private static String reason(String body) {
        try {
            return Json.MAPPER.readTree(body).path("message").asText(body);
        } catch (JacksonException _) {
            return body;
        }
    }

    static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
