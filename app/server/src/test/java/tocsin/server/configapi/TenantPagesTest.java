package tocsin.server.configapi;

import static org.assertj.core.api.Assertions.assertThat;

import static tocsin.server.configapi.Client.CONFIG;
import static tocsin.server.configapi.Client.expect;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.ObjectMapper;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;

/// What a tenant or its clients ordinarily do loses no page.
class TenantPagesTest {
    @TempDir private static Path folder;
    private static ProxiedCluster cluster;

    @BeforeAll
    static void start() throws Throwable {
        cluster = new ProxiedCluster(folder, 1);
        Files.writeString(
                folder.resolve("alertmanager.yml"),
                "inhibit_rules: [{source_matchers: [severity=critical], target_matchers:"
                        + " [severity=warning]}]",
                StandardOpenOption.APPEND);
        expect(200, cluster.as("root").post("/-/reload", ""));
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    private static Client tenant(String name) {
        return cluster.as("root").of(name).with("Content-Type", "application/json");
    }

    private static void fire(Client client, String name, String severity) throws Exception {
        expect(
                200,
                client.post(
                        "/api/v2/alerts",
                        "[{'labels': {'alertname': '%s', 'severity': '%s'}}]"
                                .formatted(name, severity)
                                .replace('\'', '"')));
    }

    private static String upload(String config) throws Exception {
        return new ObjectMapper().writeValueAsString(Map.of("alertmanager_config", config));
    }

    @Test
    void theHeaderConfinesRequestsOutsideTheMount() throws Throwable {
        fire(tenant("a"), "OfA", "page");

        assertThat(tenant("a").json("/api/v2/alerts").at("/0/labels/tenant").asText())
                .isEqualTo("a");
        assertThat(tenant("b").json("/api/v2/alerts")).isEmpty();
        expect(403, cluster.as("shop").of("bank").get("/api/v1/query?query=up"));
        assertThat(expect(400, tenant("a/b").post("/api/v1/write", ""))).contains("invalid tenant");
    }

    @Test
    void theStatusCannotBeSavedInPlaceOfTheServersReceivers() throws Throwable {
        Client client = tenant("grafana");
        String shown =
                client.json("/mimir/alertmanager/api/v2/status").at("/config/original").asText();

        assertThat(expect(400, client.post(CONFIG, upload(shown))))
                .contains("have no integrations", ": file.");
        fire(client, "After", "page");
        eventually(() -> assertThat(cluster.pages()).contains("file After"));
        expect(
                201,
                client.post(
                        CONFIG, upload("{route: {receiver: none}, receivers: [{name: none}]}")));
        eventually(() ->
                assertThat(cluster.as("root").get("/metrics").body())
                        .contains("tocsin_alerts_left_without_integration_total 1"));
    }

    @Test
    void anUploadReplacesTheServersInhibitionsForItsTenantOnly() throws Throwable {
        Client own = tenant("own");
        String routes =
                "{route: {receiver: r, group_wait: 0s, group_interval: 1s}, receivers: [{name: r,"
                        + " webhook_configs: [{url: '%s'}]}]}";
        expect(201, own.post(CONFIG, upload(routes.formatted(cluster.hook("own")))));
        eventually(() -> assertThat(own.get("/api/v2/receivers").body()).contains("own/r"));
        for (Client each : new Client[] {own, tenant("plain")}) {
            fire(each, "Critical", "critical");
            fire(each, "Warning", "warning");
        }

        eventually(() -> assertThat(cluster.pages()).contains("own Critical", "own Warning"));
        assertThat(
                        tenant("plain")
                                .json("/api/v2/alerts?filter=severity%3Dwarning")
                                .at("/0/status/inhibitedBy"))
                .hasSize(1);
    }

    @Test
    void aTenantsWebhookCannotReachAMember() throws Throwable {
        Client client = tenant("caller");
        String routes =
                "{route: {receiver: r, group_wait: 0s}, receivers: [{name: r, webhook_configs:"
                        + " [{url: '%s/api/v2/silences'}]}]}";
        expect(201, client.post(CONFIG, upload(routes.formatted(cluster.url()))));
        eventually(() -> assertThat(client.get("/api/v2/receivers").body()).contains("caller/r"));
        fire(client, "Call", "page");

        eventually(() ->
                assertThat(client.get("/receivers").body()).contains("receiver can only post to"));
        Client marked = cluster.as("root").with("X-Tocsin-Team-Receiver", "true");
        assertThat(marked.post("/api/tocsin/v1/inbox", "{}").statusCode()).isNotEqualTo(403);
    }

    @Test
    void otlpReachesItsTenantAtBothAddresses() throws Exception {
        String export =
                "{'resourceMetrics': [{'scopeMetrics': [{'metrics': [{'name': 'queue', 'gauge': {'dataPoints': [{'asInt': '7', 'timeUnixNano': '%d000000'}]}}]}]}]}"
                        .formatted(System.currentTimeMillis() - 1_000)
                        .replace('\'', '"');
        expect(200, tenant("mounted").post("/mimir/otlp/v1/metrics", export));
        expect(200, tenant("direct").post("/api/v1/otlp/v1/metrics", export));

        assertThat(cluster.as("root").json("/api/v1/query?query=queue").findValuesAsText("tenant"))
                .containsExactlyInAnyOrder("mounted", "direct");
    }

    @Test
    void anUploadedTemplateAppliesWithoutBeingListed() throws Throwable {
        Client client = tenant("templates");
        String routes =
                "{route: {receiver: r, group_wait: 0s}, receivers: [{name: r, webhook_configs: [{url: '%s'}]}]}"
                        .formatted(cluster.hook("{{ template \"hook\" . }}"));
        Map<String, String> files = Map.of("a.tmpl", "{{ define \"hook\" }}unlisted{{ end }}");
        expect(
                201,
                client.post(
                        CONFIG,
                        new ObjectMapper()
                                .writeValueAsString(
                                        Map.of(
                                                "template_files",
                                                files,
                                                "alertmanager_config",
                                                routes))));
        eventually(
                () -> assertThat(client.get("/api/v2/receivers").body()).contains("templates/r"));
        fire(client, "Templated", "page");

        eventually(() -> assertThat(cluster.pages()).contains("unlisted Templated"));
    }
}
