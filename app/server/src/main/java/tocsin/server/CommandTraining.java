package tocsin.server;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.Writer;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import tocsin.server.cli.Cli;
import tocsin.server.flags.CommandLineReader;

/// The training run for the AOT cache of the short subcommands. They call a stand-in for a member,
/// because the classes of a real one would be in the cache, and every command would load them.
final class CommandTraining {
  private static final String CONFIG =
      """
      route:
        receiver: team
        group_wait: 10s
        routes: [{matchers: ['team=~"a|b"'], receiver: team}]
      receivers: [{name: team, webhook_configs: [{url: 'http://127.0.0.1/'}]}]
      """;

  /// By the start of the request line.
  private static final Map<String, String> RESPONSES =
      Map.of(
          "GET /api/v2/status",
          """
          {"versionInfo": {"version": "0.0"}}\
          """,
          "GET /api/v2/alerts",
          """
          [{"labels": {"alertname": "A"}, "annotations": {"summary": "a"}, "status": {"state": "active"},
            "startsAt": "2026-01-01T00:00:00.000Z", "endsAt": "2100-01-01T00:00:00.000Z"}]\
          """,
          "GET /api/v2/silences",
          """
          [{"id": "a", "matchers": [{"name": "a", "value": "b", "isEqual": true, "isRegex": false}],
            "startsAt": "2026-01-01T00:00:00.000Z", "endsAt": "2100-01-01T00:00:00.000Z",
            "updatedAt": "2026-01-01T00:00:00.000Z", "createdBy": "a", "comment": "a", "status": {"state": "active"}}]\
          """,
          "POST /api/v2/silences",
          """
          {"silenceID": "a"}\
          """);

  private CommandTraining() {}

  static void run(Path folder) throws IOException {
    String rules =
        Files.writeString(folder.resolve("rules.yml"), TrainingQueries.rules()).toString();
    String config = Files.writeString(folder.resolve("alertmanager.yml"), CONFIG).toString();
    Path template =
        Files.writeString(
            folder.resolve("a.tmpl"),
            "{{ define \"a\" }}{{ range .Alerts }}{{ .Labels.a | toUpper }}{{ end }}{{ end }}");
    command("check", "rules", rules);
    command("check-config", config);
    command("check", config, rules);
    command("config", "routes", "test", "--config.file=" + config, "team=a");
    command(
        "template",
        "render",
        "--template.glob=" + template,
        "--template.text={{ template \"a\" . }}");
    command("silence", "--help");
    var _ = ProgramHelp.usage();
    var _ = ProgramHelp.output("--completion-bash", "silence");
    var _ = CommandLineReader.read("--version");
    try (var member = new ServerSocket(0, 0, InetAddress.getLoopbackAddress())) {
      Thread.ofPlatform().daemon().start(() -> serve(member));
      String url = "--alertmanager.url=http://localhost:" + member.getLocalPort();
      command("alert", "query", "a=b", url);
      command("silence", "query", url);
      command("silence", "add", "a=b", "--comment=a", url);
    }
  }

  private static void command(String... arguments) throws IOException {
    if (Cli.runSilently(arguments) != 0) {
      throw new IOException("`" + String.join(" ", arguments) + "` failed");
    }
  }

  private static void serve(ServerSocket member) {
    while (!member.isClosed()) {
      try (Socket client = member.accept()) {
        var request = new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8));
        String call = String.valueOf(request.readLine()).replaceFirst("(\\?| HTTP).*", "");
        String response =
            "HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n" + RESPONSES.getOrDefault(call, "{}");
        client.getOutputStream().write(response.getBytes(UTF_8));
        client.shutdownOutput();
        // Closing with unread input would reset the connection.
        request.transferTo(Writer.nullWriter());
      } catch (IOException _) {
        // The command reports it.
      }
    }
  }
}
