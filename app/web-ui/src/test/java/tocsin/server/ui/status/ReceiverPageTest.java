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
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.server.fixture.OutboxScenario;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.LoopbackServer;
import tocsin.server.ui.Site;

class ReceiverPageTest {
  @AutoClose private final OutboxScenario receivers = new OutboxScenario();
  private final HttpClient client = HttpClient.newHttpClient();
  private HttpServer server;

  @BeforeEach
  void start() throws Exception {
    var page = new ReceiverPage(receivers.member().services(), Site.rendering());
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
    String group = URLEncoder.encode(OutboxScenario.GROUP, StandardCharsets.UTF_8);
    assertThat(page("pager&do=render&template=text+%3C%7B%7B%60a%60%7D%7D%3E&group=" + group))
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
    assertThat(receivers.requests()).containsOnly("chat");
    assertThat(receivers.undelivered()).isEmpty();
  }

  @Test
  void rendersATemplateWithANotifiedGroup() throws Exception {
    assertThat(page("pager"))
        .contains(
            "<option value=\"{}:{alertname=&quot;Down&quot;}\">"
                + "alertname=&quot;Down&quot; on route (default)</option>");
    String[] fields = {
      "name", "pager", "do", "render", "group", OutboxScenario.GROUP, "template", "text <{{ `a` }}>"
    };
    assertThat(post("same-origin", fields).body()).contains("<code>text &lt;a&gt;</code>");
    fields[7] = "{{";
    assertThat(post("same-origin", fields).body()).contains("template: :1: unclosed action");
  }

  @Test
  void aMailIsPreviewedInASandbox() throws Exception {
    assertThat(page("mail"))
        .contains(
            "About Late", "<iframe sandbox ", "srcdoc=\"&quot;&gt;&lt;script&gt;&lt;/script&gt;\"");
    assertThat(page("mail&alerts=example")).contains("About ExampleDiskFull</p>");
    assertThat(page("pager")).doesNotContain("Example alerts");
  }
}
