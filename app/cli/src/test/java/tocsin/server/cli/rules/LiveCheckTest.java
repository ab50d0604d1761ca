package tocsin.server.cli.rules;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.CliRun;
import tocsin.server.cli.output.Json;

/// The flags, output and exit statuses of `check rules --url`, against a server without series.
final class LiveCheckTest {
  private @TempDir Path folder;
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/api/v1/query",
        exchange -> {
          try (exchange) {
            String form = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
            if (!"Basic Y2k6aHVudGVyMg=="
                .equals(exchange.getRequestHeaders().getFirst("Authorization"))) {
              exchange.sendResponseHeaders(401, -1);
              return;
            }
            String result =
                form.contains("vector") ? "{'metric': {}, 'value': [1700000000.5, '1']}" : "";
            exchange.sendResponseHeaders(200, 0);
            exchange
                .getResponseBody()
                .write(
                    ("{'status': 'success', 'data': {'result': [" + result + "]}}")
                        .replace('\'', '"')
                        .getBytes(UTF_8));
          }
        });
    server.start();
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  private CliRun checkAs(String login, String rules, String... flags) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("r.yml"), "groups:\n- name: g\n  rules:\n" + rules.indent(2));
    return CliRun.of(
        Stream.concat(
                Stream.of(
                    "check",
                    "rules",
                    "--url=http://" + login + "127.0.0.1:" + server.getAddress().getPort(),
                    file.toString()),
                Stream.of(flags))
            .toArray(String[]::new));
  }

  private CliRun check(String rules, String... flags) throws IOException {
    return checkAs("ci:hunter2@", rules, flags);
  }

  @Test
  void errorsFailAndWarningsFailOnlyOnRequest() throws IOException {
    assertThat(check("- {alert: A, expr: vector(1)}").status()).isZero();
    CliRun error = check("- {alert: A, expr: typo > 1}");
    assertThat(error.status()).isEqualTo(3);
    assertThat(error.out())
        .contains("r.yml:4: error: A: the selector typo matches no series", "1 error, 0 warnings");
    assertThat(error.err()).contains("Routing is not checked");
    assertThat(check("- {alert: A, expr: vector(1) unless typo}").status()).isZero();
    assertThat(check("- {alert: A, expr: vector(1) unless typo}", "--lint-fatal").status())
        .isEqualTo(3);
    assertThat(check("- {alert: A, expr: 'sum('}").status()).isEqualTo(1);
  }

  @Test
  void aMistakeInTheLogicFailsOnlyAStrictCheck() throws IOException {
    String rule = "- {alert: A, expr: count(vector(time())) == 0}";
    CliRun run = check(rule, "--lint-fatal");
    assertThat(run.out()).contains("r.yml:4: warning: A: ", "[never-true]");
    assertThat(run.status()).isZero();
    assertThat(check(rule, "--strict").status()).isEqualTo(3);
  }

  private CliRun checkOffline(String rules, String... flags) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("r.yml"), "groups:\n- name: g\n  rules:\n" + rules.indent(2));
    return CliRun.of(
        Stream.concat(Stream.of("check", "rules", file.toString()), Stream.of(flags))
            .toArray(String[]::new));
  }

  @Test
  void mistakesAreFoundWithoutAServerAndLeaveOutputAndStatusAsTheyAre() throws IOException {
    String rule = "- {alert: A, expr: absent(up) == 0}";
    CliRun run = checkOffline(rule, "--lint=all", "--lint-fatal");
    assertThat(run.err()).contains("r.yml:4: warning: A: ", "[never-true]");
    assertThat(run.out()).endsWith("SUCCESS: 1 rules found\n\n");
    assertThat(run.status()).isZero();
    assertThat(checkOffline(rule, "--lint=none").err()).isEmpty();
    assertThat(checkOffline(rule + " # tocsin:ignore typo").status()).isZero();

    CliRun strict = checkOffline(rule, "--strict", "-o", "json");
    assertThat(strict.status()).isEqualTo(3);
    assertThat(Json.MAPPER.readTree(strict.out()).at("/0/code").asText()).isEqualTo("never-true");
    assertThat(checkOffline(rule, "--strict", "--ignore=never-true").status()).isZero();
    assertThat(checkOffline(rule + " # tocsin:ignore never-true", "--strict").status()).isZero();
  }

  @Test
  void jsonHasOnlyTheFindings() throws IOException {
    JsonNode found =
        Json.MAPPER.readTree(check("- {alert: A, expr: typo > 1}", "-o", "json").out());
    assertThat(found.at("/0/line").asInt()).isEqualTo(4);
    assertThat(found.at("/0/code").asText()).isEqualTo("series-missing");
  }

  @Test
  void aCommentAppliesToOneRule() throws IOException {
    CliRun run =
        check(
            """
            - alert: Inside
              # tocsin:ignore series-missing
              expr: a > 1
            - alert: Reported
              expr: b > 1
            # tocsin:ignore rate-of-gauge, series-missing
            - alert: Below
              expr: c > 1
            """);
    assertThat(run.out()).contains("error: Reported", "1 error,");
    assertThat(check("- {alert: A, expr: a > 1}", "--ignore=series-missing").status()).isZero();
    assertThat(check("- {alert: A, expr: a > 1}", "--ignore=nope").err())
        .contains("--ignore: expected the code of a finding");
  }

  @Test
  void aFileCanGiveCredentialsAndRouting() throws IOException {
    Path login =
        Files.writeString(
            folder.resolve("http.yml"), "basic_auth: {username: ci, password: hunter2}");
    Path routing =
        Files.writeString(
            folder.resolve("am.yml"), "{route: {receiver: none}, receivers: [{name: none}]}");
    assertThat(
            checkAs(
                    "",
                    "- {alert: A, expr: vector(1)}",
                    "--http.config.file=" + login,
                    "--config.file=" + routing)
                .out())
        .contains("[no-integrations]");
  }

  @Test
  void wrongCredentialsAreNoFindingAndAreNotShown() throws IOException {
    CliRun run = checkAs("ci:wrong-secret@", "- {alert: A, expr: a > 1}");
    assertThat(run.status()).isEqualTo(1);
    assertThat(run.err()).contains("status 401").doesNotContain("wrong-secret");
  }
}
