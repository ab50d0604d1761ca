package tocsin.server.cli.check;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Finding;
import tocsin.server.cli.command.FindingFormat;
import tocsin.server.cli.command.Streams;
import tocsin.server.cli.output.Json;
import tocsin.yaml.Diagnostic;

class CheckFilesTest {
  private static final String ROUTES =
      """
      route:
        receiver: chat
        routes:
          - {matchers: [severity=critical, team=db, namespace=shop], receiver: chat}
      receivers: [{name: chat, webhook_configs: [{url: 'http://127.0.0.1:1/'}]}]
      """;
  private static final String RULES =
      """
      groups:
        - name: g
          rules:
            - {alert: Down, expr: up == 0, labels: {severity: critical, team: db}}
      """;

  @TempDir Path folder;

  private record Result(int status, String out, String err) {}

  @BeforeEach
  void writeSoundFiles() throws IOException {
    write("alertmanager.yml", ROUTES);
    write("tocsin.yml", "outbox: {receivers: {chat: {deadline: 1h}}}");
    write("rules/db.yml", RULES);
    write("compose.yml", "services: {}");
    write("chart/deployment.yaml", "{{- if .Values.x }}\napiVersion: v1\n{{- end }}");
  }

  private void write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  private static Result run(String... arguments) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    int status =
        Cli.runIsolated(
            new Streams(
                InputStream.nullInputStream(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8)),
            arguments);
    return new Result(status, out.toString(UTF_8), err.toString(UTF_8));
  }

  @Test
  void theFilesOfOtherToolsAreSkippedUnlessTheyAreNamed() throws IOException {
    write("proxy.yml", "{global: {checkNewVersion: false}, entryPoints: {}}");
    write("shipper.yml", "{clients: [], scrape_configs: [{job_name: a, pipeline_stages: []}]}");
    write("users.yml", "{groups: [docker], packages: [curl]}");
    write("chart/values.yaml", "{route: {enabled: false}, oidc: {enabled: true}, image: a}");
    write("chart/rules.yml", "groups:\n{{- toYaml .Values.groups }}\n- rules: [{alert: A}]");
    write("playbooks/alertmanager.yml", "- {hosts: all, roles: [alertmanager]}");
    write("stack/prometheus.yml", "services: {prometheus: {image: a}}");
    write(
        "logs.yml",
        "groups: [{name: a, rules: [{alert: A, expr: 'rate({a=\"b\"} |= \"c\" [5m]) > 1'}]}]");
    Files.createSymbolicLink(folder.resolve("broken.yml"), folder.resolve("nowhere"));

    assertThat(run("check", "--fail-on=advisory", folder.toString()))
        .extracting(Result::status, Result::out)
        .containsExactly(0, "");
    assertThat(run("check", folder.resolve("users.yml").toString()).status()).isOne();
  }

  @Test
  void mistakesAreFoundBehindLinksAndInAnyCaseUnlessTheyAreExcluded(@TempDir Path other)
      throws IOException {
    Files.writeString(other.resolve("rules.YML"), RULES.replace("up == 0", "up =="));
    Files.createSymbolicLink(folder.resolve("linked"), other);
    Files.createSymbolicLink(other.resolve("back"), folder);
    write("stage/scrape.yml", "scrape_configs: [{job_name: a}]\nscrape_interval: 1m");

    assertThat(run("check", folder.toString()).out().lines())
        .satisfiesExactly(
            line -> assertThat(line).contains("linked/rules.YML:4: error"),
            line -> assertThat(line).contains("stage/scrape.yml:2: error"));
    assertThat(
            run("check", "--exclude=linked", "--exclude=stage/*.yml", folder.toString()).status())
        .isZero();
  }

  @Test
  void soundFilesHaveNoFindingAndOthersAreSkipped() {
    assertThat(run("check", "--fail-on=advisory", folder.toString()))
        .isEqualTo(
            new Result(
                0,
                "",
                "If the receiver \"chat\" breaks, nobody will hear of it; name another receiver in"
                    + " problems.last_resort of tocsin.yml\n"
                    + "Files checked: 3, skipped: 2. Findings: error: 0, warning: 0, advisory:"
                    + " 0.\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          alertmanager.yml | =critical | =Critical  | 4 | advisory | value-never-set | write "critical"
          alertmanager.yml | team=     | taem=      | 4 | advisory | label-never-set | did you mean team?
          alertmanager.yml | team=     | squad=     | 4 | advisory | label-never-set | did you mean team?
          alertmanager.yml | routes:   | routse:    | 3 | error    | invalid         | did you mean "routes"?
          tocsin.yml       | chat      | chta       | 1 | error    | invalid         | ''
          rules/db.yml     | up == 0   | up ==      | 4 | error    | invalid         | ''
          rules/db.yml     | groups:   | gruops:    | 1 | error    | invalid         | did you mean "groups"?
          """)
  void aMistakeInAnyFileHasOneShape(
      String file,
      String right,
      String wrong,
      int line,
      String level,
      String code,
      String correction)
      throws IOException {
    write(file, Files.readString(folder.resolve(file)).replace(right, wrong));
    Result result = run("check", "--format=json", folder.toString());
    assertThat(result.status()).isEqualTo(level.equals("error") ? 1 : 0);
    assertThat(Json.MAPPER.readTree(result.out()))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.path("file").asText()).endsWith(file);
          assertThat(finding.path("line").asInt()).isEqualTo(line);
          assertThat(finding.path("level").asText()).isEqualTo(level);
          assertThat(finding.path("code").asText()).isEqualTo(code);
          assertThat(finding.path("correction").asText()).contains(correction);
        });
  }

  @Test
  void aWarningKeepsItsLineWhateverTheFileIsCalled() throws IOException {
    write("alertmanager.conf", ROUTES + "---\na: b\n");

    Result result =
        run("check-config", "-o", "json", folder.resolve("alertmanager.conf").toString());

    assertThat(Json.MAPPER.readTree(result.out()))
        .singleElement()
        .satisfies(finding -> {
          assertThat(finding.path("line").asInt()).isEqualTo(7);
          assertThat(finding.path("message").asText()).isEqualTo("more than one document");
        });
  }

  @Test
  void aTeamsTemplateWarningNamesItsPlaceOnce() throws IOException {
    write("tocsin.yml", "scopes: {label: team, teams: {db: {route_files: [teams/db.yml]}}}");
    write(
        "teams/db.yml",
        """
        route: {receiver: own}
        receivers:
          - name: own
            slack_configs: [{api_url: 'http://127.0.0.1:1/', title: '{{ template "none" . }}'}]
        """);

    assertThat(run("check", folder.toString()).out().lines())
        .singleElement()
        .asString()
        .contains("teams/db.yml:4: warning: receivers[0].slack_configs[0].title: this template");
  }

  @Test
  void aNoBreakSpaceIsReportedOnItsOwnLine() throws IOException {
    write("alertmanager.yml", ROUTES.replace("receiver: chat\n", "receiver:\u00a0chat\n"));
    assertThat(run("check", folder.toString()).out())
        .contains("alertmanager.yml:2: error:", "no-break space");
  }

  @Test
  void anIncludedFileIsCheckedWithItsMainFile() throws IOException {
    write("alertmanager.yml", ROUTES + "include: [teams/*.yml]\n");
    write(
        "teams/db.yml", "{routes: [{matchers: [job=db], receiver: db}], receivers: [{name: db}]}");
    assertThat(run("check", folder.toString()).err()).contains("Files checked: 4", "error: 0");
  }

  @Test
  void aFindingThatTheBaseHasOnAnotherLineIsLeftOut() throws IOException {
    String wrong = ROUTES.replace("=critical", "=Critical");
    Path here = Path.of("").toAbsolutePath();
    Path changed = Files.createTempDirectory(Path.of("target"), "change");
    Files.writeString(
        changed.resolve("alertmanager.yml"), "# Moved down.\n" + wrong.replace("team=", "taem="));
    Files.writeString(changed.resolve("db.yml"), RULES);
    write("base/" + here.relativize(changed.toAbsolutePath()) + "/alertmanager.yml", wrong);
    write("base/" + here.relativize(changed.toAbsolutePath()) + "/db.yml", RULES);

    assertThat(run("check", changed.toString()).out()).hasLineCount(2);
    assertThat(run("check", "--base=" + folder.resolve("base"), changed.toString()).out())
        .hasLineCount(1)
        .contains("taem");
  }

  @Test
  void anAnnotationStaysOneCommand() {
    var finding =
        Finding.of(
            "a,b.yml", 3, Finding.Level.ADVISORY, "code", Diagnostic.of("100%\n::error::forged"));
    assertThat(FindingFormat.GITHUB.render(List.of(finding)))
        .isEqualTo(
            "::notice file=a%2Cb.yml,line=3,title=code::a,b.yml:3: 100%25%0A::error::forged\n");
  }

  @Test
  void anOutputFlagIsUsedOrRefused() {
    String file = folder.resolve("alertmanager.yml").toString();
    assertThat(run("check-config", "-o", "json", file).out()).isEqualTo("[ ]\n");
    assertThat(run("config", "routes", "show", "-o", "json", "--config.file=" + file).err())
        .contains("has no output format json");
    assertThat(
            run("check", "rules", "-o", "json", folder.resolve("rules/db.yml").toString()).status())
        .isOne();
    assertThat(run("amtool", "check-config", "-o", "json", file).out()).contains("SUCCESS");
  }
}
