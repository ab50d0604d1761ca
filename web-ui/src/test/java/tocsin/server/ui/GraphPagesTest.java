package tocsin.server.ui;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.MatcherParser;
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.Explanation;
import tocsin.pipeline.Explanation.Ear;
import tocsin.pipeline.Explanation.LastTold;
import tocsin.pipeline.Explanation.Way;
import tocsin.server.api.alertmanager.FakeAlerting;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.LoopbackServer;
import tocsin.server.ui.explain.HistoryPage;
import tocsin.server.ui.explain.WhyPage;
import tocsin.server.ui.page.Assets;
import tocsin.server.ui.page.Rendering;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

class GraphPagesTest {
    private static final Instant NOW = FakeAlerting.NOW;

    private final FakeExplaining explaining = new FakeExplaining();
    private final HttpClient client = HttpClient.newHttpClient();
    private HttpServer server;

    @BeforeEach
    void start() throws Exception {
        var assets = new Assets();
        var render = new Rendering(assets);
        server =
                LoopbackServer.start(
                        "",
                        List.of(
                                new Errors(List.of()),
                                assets,
                                new WhyPage(explaining, () -> NOW, render),
                                new HistoryPage(
                                        explaining,
                                        new MatcherParser(MatcherParser.Mode.FALLBACK, "ui")::list,
                                        () -> NOW,
                                        render)),
                        new PrometheusRegistry());
    }

    @AfterEach
    void stop() {
        client.close();
        server.close();
    }

    private HttpResponse<String> get(String path) throws Exception {
        int port = server.addresses().getFirst().getPort();
        return client.send(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build(),
                BodyHandlers.ofString());
    }

    @Test
    void theHistoryIsFilteredByEventAndReceiver() throws Exception {
        explaining.happened(NOW.minusSeconds(60), "by s-1 <b>");

        assertThat(get("/history").body())
                .contains("by s-1 &lt;b&gt;", "alerts/00000000000000aa/why", "1m ago");
        assertThat(get("/history?event=silenced&receiver=pager").body()).contains("by s-1");
        assertThat(get("/history?event=delivered").body()).contains("Nothing is on record");
        assertThat(get("/history?receiver=pag").body()).contains("Nothing is on record");
        assertThat(get("/history?filter=%3D%3D").body()).contains("This filter cannot be read");
    }

    @Test
    void whySomebodyWasNotPagedIsAPage() throws Exception {
        assertThat(get("/alerts/00000000000000aa/why").body()).contains("Nothing is known of");

        explaining.happened(NOW.minusSeconds(90), "nobody was told: <silenced>");

        assertThat(get("/alerts/00000000000000aa/why").body())
                .contains("forgotten", "nobody was told: &lt;silenced&gt;", "1m 30s ago");
    }

    @Test
    void whatWasToldOfOthersIsNotTakenForTheEndOfAnAlert() throws Exception {
        var down =
                new Alert(Labels.of("alertname", "Down"), Labels.EMPTY, NOW, NOW, NOW, "", false);
        var told = new LastTold(NOW.minusSeconds(90), "a", false, false);
        var ear = new Ear("pager/webhook[0]", Optional.of(told), "the end is not told");
        var way =
                new Way(
                        "{}",
                        "pager",
                        "{}:{}",
                        Labels.EMPTY,
                        Optional.empty(),
                        List.of(),
                        "",
                        List.of(ear));
        var view = new AlertView(down, AlertStatus.ACTIVE, List.of("pager"));
        explaining.explains(new Explanation(view, "resolved", List.of(way)));

        assertThat(get("/alerts/00000000000000aa/why").body())
                .contains("last told: others of its group 1m 30s ago by a");
    }
}
