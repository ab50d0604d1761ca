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
import tocsin.server.ui.graph.GraphPage;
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

    private final FakeQueries queries = new FakeQueries();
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
                                new GraphPage(queries, () -> NOW, Double::toString, render, assets),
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
    void theExpressionBrowserShowsATableAndTakesUpstreamsLinks() throws Exception {
        queries.vector(Labels.of("__name__", "up", "job", "<b>"), 1.5);

        String page = get("/graph?g0.expr=up%7Bjob%3D%22a%22%7D&g0.tab=1").body();

        assertThat(page)
                .contains("up{job=&quot;a&quot;}", "<code>1.5</code>", "&lt;b&gt;")
                .doesNotContain("<b>&lt;b", "<svg viewBox");
        assertThat(queries.asked()).containsExactly("up{job=\"a\"} @ " + NOW);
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
    void theExpressionBrowserDrawsAGraph() throws Exception {
        queries.vector(Labels.of("__name__", "up"), 3);

        String page =
                get("/graph?g0.expr=up&g0.tab=0&g0.range_input=30m&g0.end_input=2026-01-02+03:04")
                        .body();

        assertThat(page).contains("<svg viewBox", "class=\"curve c0\"", "graph.js");
        assertThat(queries.asked())
                .containsExactly("up 2026-01-02T02:34:00Z to 2026-01-02T03:04:00Z each PT7S");
    }

    @Test
    void theExpressionBrowserSaysWhatIsWrong() throws Exception {
        queries.refuse("1:3: parse error: unexpected <eof>");

        assertThat(get("/graph?g0.expr=up%2B").body())
                .contains("1:3: parse error: unexpected &lt;eof&gt;")
                .doesNotContain("an empty result");
        assertThat(get("/graph?g0.expr=up&g0.range_input=soon").body())
                .contains("range: expected a duration such as 1h30m, got &quot;soon&quot;");
        assertThat(get("/graph").body()).contains("Ask for something");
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
