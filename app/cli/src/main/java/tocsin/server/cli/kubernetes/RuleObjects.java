package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;

import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.output.Json;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Lists `PrometheusRule` objects through the Kubernetes API.
///
/// @param namespaces empty for all
record RuleObjects(ApiServer api, List<String> namespaces, String selector) {
    private static final String API_GROUP = "/apis/monitoring.coreos.com/v1";
    private static final int PAGE_SIZE = 25;

    /// The text of each object's spec, by `namespace/name`. Never returns a partial list.
    Map<String, String> list() throws IOException {
        var specs = new TreeMap<String, String>();
        if (namespaces.isEmpty()) {
            addPages(API_GROUP, specs);
        }
        for (String namespace : namespaces) {
            addPages(API_GROUP + "/namespaces/" + encode(namespace), specs);
        }
        return specs;
    }

    private void addPages(String scope, Map<String, String> specs) throws IOException {
        String path =
                scope
                        + "/prometheusrules?limit="
                        + PAGE_SIZE
                        + "&labelSelector="
                        + encode(selector);
        String next = "";
        do {
            JsonNode page = get(path + "&continue=" + encode(next));
            for (JsonNode item : page.path("items")) {
                String name =
                        item.at("/metadata/namespace").asText()
                                + "/"
                                + item.at("/metadata/name").asText();
                specs.put(name, withoutEmptyDurations(item.path("spec")).toPrettyString());
            }
            next = page.at("/metadata/continue").asText("");
        } while (!next.isEmpty());
    }

    /// Helm charts render unset durations as empty strings, which the Prometheus Operator omits.
    private static JsonNode withoutEmptyDurations(JsonNode spec) {
        for (JsonNode group : spec.path("groups")) {
            removeIfEmpty(group, "interval");
            group.path("rules").forEach(rule -> removeIfEmpty(rule, "for"));
        }
        return spec;
    }

    private static void removeIfEmpty(JsonNode parent, String key) {
        if (parent instanceof ObjectNode object && "".equals(object.path(key).textValue())) {
            object.remove(key);
        }
    }

    private JsonNode get(String path) throws IOException {
        ApiServer.Response response = api.get(path);
        if (response.status() == 404) {
            throw new IOException("the PrometheusRule CRD is not installed (status 404)");
        }
        if (response.status() != 200) {
            throw new IOException("status " + response.status() + ": " + response.body().strip());
        }
        JsonNode page = Json.MAPPER.readTree(response.body());
        if (!page.path("items").isArray()) {
            throw new IOException("the response is not a Kubernetes list");
        }
        return page;
    }

    private static String encode(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }
}
