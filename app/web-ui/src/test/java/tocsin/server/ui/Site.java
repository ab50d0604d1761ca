package tocsin.server.ui;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.labels.MatcherParser;
import tocsin.server.api.tocsin.Inbox;
import tocsin.server.fixture.VirtualMember;
import tocsin.server.forms.Submissions;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.LoopbackServer;
import tocsin.server.http.WebSecurity;
import tocsin.server.member.services.Services;
import tocsin.server.replay.Replays;
import tocsin.server.ui.page.Assets;
import tocsin.server.ui.page.Banner;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.TeamPicker;
import tocsin.server.ui.rules.ReplayPage;
import tocsin.server.ui.status.Build;

/// Serves the pages of a member under the prefix `/bell`, and provides a client.
public final class Site implements AutoCloseable {
  public final VirtualMember member;
  final FakeQueries queries = new FakeQueries();

  private final Replays replays = new Replays();
  public Optional<Instant> refused = Optional.empty();
  private final HttpClient client = HttpClient.newHttpClient();
  private HttpServer server;

  public Site() {
    this(new VirtualMember());
  }

  /// Closes the member with the site.
  Site(VirtualMember member) {
    this.member = member;
  }

  /// Serves all pages.
  public void start() throws Exception {
    Services services = member.services();
    var build =
        new Build(
            VirtualMember.NOW,
            new LinkedHashMap<>(Map.of("Tocsin", "9.9")),
            () -> refused,
            List::of,
            () -> "");
    var inbox = new Inbox(member.loop());
    var pages = new ArrayList<Object>(List.of(inbox));
    pages.addAll(
        UserInterface.pages(
            services,
            new MatcherParser(MatcherParser.Mode.FALLBACK, "ui")::list,
            new Submissions(services.member().mesh().replication(), member.loop()),
            queries,
            new ReplayPage.Replaying(replays, new FakeMaking()),
            Optional.empty(),
            Optional.empty(),
            inbox,
            build));
    start(pages);
  }

  /// Serves only the given pages.
  public void start(List<Object> pages) throws Exception {
    server = serving(Stream.concat(Stream.of(new Errors(List.of())), pages.stream()).toList());
  }

  /// Renders pages with an empty banner, and without teams.
  public static Rendering rendering() {
    return rendering(new Banner(_ -> List.of()));
  }

  static Rendering rendering(Banner banner) {
    return new Rendering(
        new Assets(), banner, new TeamPicker(Optional::empty, _ -> Set.of()), false, () -> false);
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
    member.close();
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
            .header(
                "Content-Type",
                path.startsWith("/api/") ? "application/json" : "application/x-www-form-urlencoded")
            .headers(headers)
            .POST(BodyPublishers.ofString(form)));
  }
}
