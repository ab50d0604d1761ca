package tocsin.server.ui;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import tocsin.labels.MatcherParser;
import tocsin.loop.LoopThread;
import tocsin.problem.Absence;
import tocsin.problem.ListedProblem;
import tocsin.routing.GroupBy;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.server.api.alertmanager.ClusterStatus;
import tocsin.server.api.alertmanager.FakeAlerting;
import tocsin.server.api.silences.LoopSilenceService;
import tocsin.server.api.silences.SilenceService;
import tocsin.server.api.tocsin.FakeAckService;
import tocsin.server.api.tocsin.FakeOutboxService;
import tocsin.server.api.tocsin.PeerProgress;
import tocsin.server.forms.Submissions;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.LoopbackServer;
import tocsin.server.http.WebSecurity;
import tocsin.server.member.services.ProblemService;
import tocsin.server.notebooks.NotebookStore;
import tocsin.server.replay.Replays;
import tocsin.server.sources.SourceReport;
import tocsin.server.ui.rules.ReplayPage;
import tocsin.server.ui.status.Build;
import tocsin.server.ui.status.Received;
import tocsin.silence.RecurringSilences;
import tocsin.silence.SilenceLimits;
import tocsin.silence.SilenceSchema;
import tocsin.silence.SilenceSettings;
import tocsin.silence.Silences;
import tocsin.testkit.HomeReplication;

/// Serves all pages from fakes under the prefix `/bell`, and provides a client.
public final class Site implements AutoCloseable {
  /// Routes critical alerts to `pager` and the rest to `team-x`.
  private static final Route ROUTES =
      Route.tree(spec("team-x", List.of(), spec("pager", List.of("severity=critical"))));

  public final FakeAlerting alerting = new FakeAlerting();
  final List<ListedProblem> problems = new CopyOnWriteArrayList<>();
  final FakeRules rules = new FakeRules();
  final List<Received> received = new ArrayList<>();
  private final FakeAckService acks = new FakeAckService(alerting);
  public final FakeOutboxService outbox = new FakeOutboxService(FakeAlerting.NOW);
  final FakeQueries queries = new FakeQueries();
  private final LoopThread loop = new LoopThread("notebooks", 100);
  private final Replays replays = new Replays();
  public Optional<Instant> refused = Optional.empty();
  private final HttpClient client = HttpClient.newHttpClient();
  private HttpServer server;

  private static RouteSpec spec(String receiver, List<String> matchers, RouteSpec... children) {
    var parser = new MatcherParser(MatcherParser.Mode.FALLBACK, "test");
    return new RouteSpec(
        Optional.of(receiver),
        matchers.stream().map(parser::one).toList(),
        false,
        Optional.of(GroupBy.names("alertname")),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(),
        List.of(),
        Map.of(),
        List.of(children));
  }

  public void start() throws Exception {
    var pages = new ArrayList<Object>();
    pages.add(new Errors(List.of()));
    pages.addAll(
        UserInterface.pages(
            new UserInterface.Ports(
                alerting,
                Optional.empty(),
                () ->
                    new ClusterStatus(
                        "a",
                        "ready",
                        List.of(
                            new ClusterStatus.Peer("a", "127.0.0.1:1"),
                            new ClusterStatus.Peer("b", "127.0.0.1:2"))),
                () ->
                    List.of(
                        new PeerProgress(
                            "b", Duration.ofMillis(40), Duration.ofMillis(2500), 3, List.of())),
                () -> List.of("c has another --cluster.label"),
                rules.service(),
                () -> SourceReport.NONE,
                new ReplayPage.Replaying(replays, new FakeMaking()),
                queries,
                EmptyExplainSource.service(),
                acks,
                () -> ROUTES,
                () -> List.copyOf(received),
                outbox,
                new MatcherParser(MatcherParser.Mode.FALLBACK, "ui")::list,
                new Build(
                    FakeAlerting.NOW,
                    new LinkedHashMap<>(Map.of("Tocsin", "9.9")),
                    () -> refused,
                    List::of,
                    () -> ""),
                loop.ask(this::silenceService).join(),
                loop.ask(() -> new NotebookStore(new HomeReplication("a"), loop, "a")).join(),
                new NoTeams(),
                Optional::empty,
                new ProblemService(() -> problems, this::retire, null),
                loop.ask(() -> new Submissions(new HomeReplication("a"), loop)).join()),
            Optional.empty()));
    server = serving(pages);
  }

  private CompletableFuture<Void> retire(Absence absence, String author) {
    problems.removeIf(each -> each.absence().equals(Optional.of(absence)));
    return CompletableFuture.completedFuture(null);
  }

  private SilenceService silenceService() {
    var maps = new HomeReplication("a");
    var silences =
        new Silences(
            maps.open(SilenceSchema.of(Duration.ZERO), loop),
            loop,
            () -> "id",
            new SilenceLimits(0, 0, Duration.ZERO),
            _ -> true);
    var recurring =
        new RecurringSilences(
            maps, loop, silences, (_, _) -> CompletableFuture.completedFuture(null));
    return new LoopSilenceService(loop, recurring, () -> SilenceSettings.DEFAULT, alerting::now);
  }

  /// Serves the given pages under `/bell`.
  public static HttpServer serving(List<Object> pages) throws Exception {
    return LoopbackServer.start(
        "/bell", WebSecurity.open("https://alerts.example/bell"), pages, new PrometheusRegistry());
  }

  @Override
  public void close() {
    client.close();
    server.close();
    replays.close();
    loop.close();
  }

  private HttpRequest.Builder to(String path) {
    int port = server.addresses().getFirst().getPort();
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/bell" + path));
  }

  public HttpResponse<String> get(String path, String... headers) throws Exception {
    HttpRequest.Builder request = to(path);
    return send(headers.length == 0 ? request : request.headers(headers));
  }

  private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
    return client.send(request.build(), BodyHandlers.ofString());
  }

  /// The page to which a form leads, with its notice.
  public String follow(HttpResponse<String> done) throws Exception {
    return follow(client, done);
  }

  public static String follow(HttpClient client, HttpResponse<String> done) throws Exception {
    var next =
        HttpRequest.newBuilder(
                done.uri().resolve(done.headers().firstValue("Location").orElseThrow()))
            .header("Cookie", done.headers().firstValue("Set-Cookie").orElseThrow().split(";")[0]);
    return client.send(next.build(), BodyHandlers.ofString()).body();
  }

  public HttpResponse<String> post(String path, String form, String... headers) throws Exception {
    return send(
        to(path)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .headers(headers)
            .POST(BodyPublishers.ofString(form)));
  }
}
