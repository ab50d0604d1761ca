package tocsin.server.ui.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.server.api.tocsin.FakeOutboxService;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.LoopbackServer;
import tocsin.server.ui.Site;
import tocsin.server.ui.page.Assets;
import tocsin.server.ui.page.Rendering;

class ReceiverPageTest {
  private final FakeOutboxService outbox =
      new FakeOutboxService(Instant.parse("2026-01-02T03:04:05Z"));
  private final HttpClient client = HttpClient.newHttpClient();
  private HttpServer server;

  @BeforeEach
  void start() throws Exception {
    var page = new ReceiverPage(outbox, new Rendering(new Assets()));
    server =
        LoopbackServer.start("", List.of(new Errors(List.of()), page), new PrometheusRegistry());
  }

  @AfterEach
  void stop() {
    client.close();
    server.close();
  }

  private HttpRequest.Builder to(String path) {
    int port = server.addresses().getFirst().getPort();
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path));
  }

  private String page(String name) throws Exception {
    return client.send(to("/receiver?name=" + name).build(), BodyHandlers.ofString()).body();
  }

  private HttpResponse<String> post(String site, String... fields) throws Exception {
    var form = new StringBuilder();
    for (int i = 0; i < fields.length; i += 2) {
      form.append('&').append(fields[i]).append('=');
      form.append(URLEncoder.encode(fields[i + 1], StandardCharsets.UTF_8));
    }
    return client.send(
        to("/receiver")
            .header("Content-Type", "application/x-www-form-urlencoded")
            .header("Sec-Fetch-Site", site)
            .POST(BodyPublishers.ofString(form.substring(1)))
            .build(),
        BodyHandlers.ofString());
  }

  @Test
  void showsIntegrationHealthAndOutboxEntries() throws Exception {
    assertThat(page("chat"))
        .contains("chat/webhook[0]", "failing", "503: &lt;busy&gt;", "pending")
        .doesNotContain("no such channel");
    assertThat(page("pager")).contains("400: no such channel", "dead");
    assertThat(page("nobody")).contains("No such receiver");
  }

  @Test
  void aTestShowsTheProvidersResponse() throws Exception {
    assertThat(Site.follow(client, post("same-origin", "name", "chat", "do", "test")))
        .contains("refused 401: who?");
    assertThat(post("cross-site", "name", "chat", "do", "test").statusCode()).isEqualTo(403);
  }

  @Test
  void aQueryStringDoesNotRenderTemplates() throws Exception {
    String group = URLEncoder.encode(FakeOutboxService.GROUP, StandardCharsets.UTF_8);
    assertThat(page("pager&do=render&template=a&group=" + group))
        .contains("Try a template")
        .doesNotContain("text &lt;a&gt;");
  }

  @Test
  void retriesAndDiscardsOutboxEntries() throws Exception {
    for (String what : List.of("retry", "drop")) {
      String name = what.equals("retry") ? "chat" : "pager";
      var id = Pattern.compile("name=\"letter\" value=\"([^\"]*)\"").matcher(page(name));
      assertThat(id.find()).isTrue();
      String key = id.group(1).replace("&quot;", "\"").replace("&#39;", "'");
      post("same-origin", "name", name, "letter", key, "do", what);
    }
    assertThat(outbox.decided()).containsExactly("ASKED chat", "DROPPED pager");
  }

  @Test
  void rendersATemplateWithANotifiedGroup() throws Exception {
    assertThat(page("pager"))
        .contains(
            "<option value=\"{}:{alertname=&quot;Down&quot;}\">"
                + "alertname=&quot;Down&quot; on route (default)</option>");
    String[] fields = {
      "name", "pager", "do", "render", "group", FakeOutboxService.GROUP, "template", "a"
    };
    assertThat(post("same-origin", fields).body()).contains("<code>text &lt;a&gt;</code>");
    fields[7] = "{{";
    assertThat(post("same-origin", fields).body()).contains("template: :1: as asked");
  }

  @Test
  void aMailIsPreviewedInASandbox() throws Exception {
    assertThat(page("chat"))
        .contains("About {}:", "<iframe sandbox ", "srcdoc=\"&quot;&gt;&lt;script&gt;\"");
    assertThat(page("chat&alerts=example")).contains("About </p>");
    assertThat(page("pager")).doesNotContain("Example alerts");
  }
}
