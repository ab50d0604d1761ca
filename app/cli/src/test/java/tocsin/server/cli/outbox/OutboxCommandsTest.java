package tocsin.server.cli.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.api.alertmanager.Conventions;
import tocsin.server.api.tocsin.OutboxResource;
import tocsin.server.api.tocsin.ReceiversResource;
import tocsin.server.cli.CliRun;
import tocsin.server.fixture.OutboxScenario;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.LoopbackServer;
import tocsin.server.member.services.Services;

/// Outbox, receivers and templates at the command line and over HTTP.
class OutboxCommandsTest {
  private static final Path AMTOOL = Path.of("/usr/bin/amtool");

  private static final String GROUP = OutboxScenario.GROUP;

  @TempDir private Path folder;

  @AutoClose private final OutboxScenario receivers = new OutboxScenario();
  private HttpServer server;

  @BeforeEach
  void start() throws Exception {
    Services services = receivers.member().services();
    var conventions = new Conventions();
    server =
        LoopbackServer.start(
            "",
            List.of(
                new Errors(List.of(conventions)),
                conventions,
                new OutboxResource(services.outbox()),
                new ReceiversResource(services.receivers(), services.previews())),
            new PrometheusRegistry());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private String url() {
    return "http://127.0.0.1:" + server.addresses().getFirst().getPort();
  }

  private CliRun run(String... arguments) {
    var all = new ArrayList<>(Arrays.asList(arguments));
    all.add("--alertmanager.url=" + url());
    return CliRun.of(all.toArray(String[]::new));
  }

  @Test
  void entriesAreListedRetriedAndDropped() throws Exception {
    CliRun shown = run("outbox");
    assertThat(shown.out().lines()).hasSize(3);
    assertThat(shown.out())
        .contains("dead     pager/webhook[0]")
        .contains("400: no such channel")
        .contains(GROUP);
    assertThat(run("outbox", "show", "--state=dead").out().lines()).hasSize(2);
    assertThat(run("outbox", "retry", "--receiver=chat").out()).isEqualTo("1 retried\n");
    String id = run("outbox").out().lines().skip(1).findFirst().orElseThrow().substring(0, 16);
    assertThat(run("outbox", "drop", id).out()).isEqualTo("1 dropped\n");
    assertThat(receivers.requests()).containsOnly("chat");
    assertThat(receivers.undelivered()).isEmpty();
    assertThat(run("outbox", "drop", id).err())
        .contains("404")
        .contains("no undelivered notification");
  }

  @Test
  void droppingRequiresAFilter() throws Exception {
    assertThat(run("outbox", "drop").err()).contains("expected a state or a receiver");
    assertThat(run("outbox", "show", "--state=lost").err()).contains("expected pending or dead");
    assertThat(receivers.undelivered()).containsExactly("pager", "chat");
  }

  @Test
  void receiverHealthIsShown() throws Exception {
    assertThat(run("receiver").out())
        .contains("chat/webhook[0]")
        .contains("2026-01-02T03:03:05Z")
        .contains("503");
    var response =
        HttpClient.newHttpClient()
            .send(
                HttpRequest.newBuilder(URI.create(url() + "/api/tocsin/v1/receivers")).build(),
                BodyHandlers.ofString());
    assertThat(response.body())
        .contains("\"lastError\":{\"at\":\"2026-01-02T03:04:05Z\",\"reason\":\"serverError\"")
        .contains("\"queued\":1,\"pending\":1,\"dead\":0,\"oldestSeconds\":30.0")
        .contains("\"pausedUntil\":\"2026-01-02T03:04:35Z\"");
  }

  @Test
  void aTestSaysWhatEachIntegrationAnswered() {
    assertThat(run("receiver", "test", "pager").out())
        .isEqualTo("webhook[0]: delivered in 0.012s: status 200\n");
    CliRun refused = run("receiver", "test", "chat");
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.out()).contains("refused").contains("401: who?");
    assertThat(run("receiver", "test", "nobody").err()).contains("no receiver \"nobody\"");
  }

  @Test
  void aTemplateIsRenderedWithAGroupOfTheServer() throws Exception {
    String glob = "--template.glob=" + Files.createFile(folder.resolve("none.tmpl"));
    assertThat(
            run(
                    "template",
                    "render",
                    glob,
                    "--template.text={{ .Status }} {{ .GroupLabels.alertname }} {{ .GroupKey }}",
                    "--template.group=" + GROUP)
                .out())
        .isEqualTo("firing Down " + GROUP);
    assertThat(run("template", "render", glob, "--template.text=x", "--template.group=y").err())
        .contains("unknown group");
  }

  @Test
  @Tag("peers")
  void aTemplateIsRenderedAsAmtoolRendersIt() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("my.tmpl"), "{{ define \"my\" }}[{{ .Status | toUpper }}]{{ end }}");
    for (String text :
        List.of(
            "plain",
            "{{ template \"my\" . }}",
            "{{ range .Alerts }}{{ range .Labels.SortedPairs }}{{ .Name }}={{ .Value }}"
                + " {{ end }}{{ end }}",
            "{{ .GroupLabels.Names }} {{ .CommonLabels.Values }}",
            "{{ (index .Alerts 1).Annotations.Values | join \",\" }}",
            "{{ .Status",
            "{{ template \"other\" . }}",
            "{{ .Nope }}",
            "{{ len .Alerts.Firing }} {{ .ExternalURL }} {{ .Receiver }}")) {
      for (String type : List.of("text", "html")) {
        String[] flags = {
          "template",
          "render",
          "--template.glob=" + file,
          "--template.text=" + text,
          "--template.type=" + type
        };
        assertThat(run(flags).out() + "|" + run(flags).err().replace("tocsin: ", ""))
            .as(type + " " + text)
            .isEqualTo(amtool(flags));
      }
    }
  }

  private static String amtool(String... flags) throws Exception {
    var command = new ArrayList<>(List.of(AMTOOL.toString()));
    command.addAll(List.of(flags));
    Process process = new ProcessBuilder(command).start();
    String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String err = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    return out + "|" + err.replace("amtool: ", "").replaceFirst("\n\n$", "\n");
  }
}
