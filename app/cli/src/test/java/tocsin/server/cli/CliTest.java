package tocsin.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.alert.AlertPool;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.server.api.alertmanager.AlertBounds;
import tocsin.server.api.alertmanager.AlertPostHandler;
import tocsin.server.api.alertmanager.AlertsResource;
import tocsin.server.api.alertmanager.ApiMetrics;
import tocsin.server.api.alertmanager.Conventions;
import tocsin.server.api.alertmanager.SilencePostHandler;
import tocsin.server.api.alertmanager.SilenceResource;
import tocsin.server.api.alertmanager.SilencesResource;
import tocsin.server.api.alertmanager.StatusResource;
import tocsin.server.fixture.VirtualMember;
import tocsin.server.http.Errors;
import tocsin.server.http.HttpServer;
import tocsin.server.http.LoopbackServer;
import tocsin.silence.Silence;

class CliTest {
  private static final String CONFIG =
      """
      route:
        receiver: team-x
        routes:
        - matchers: [service="a"]
          receiver: team-y
          continue: true
          routes:
          - matchers: [severity="critical"]
            receiver: pager
        - matchers: [team="z"]
          receiver: team-z
      receivers: [{name: team-x}, {name: team-y}, {name: pager}, {name: team-z}]
      """;

  @TempDir private Path folder;

  @AutoClose private VirtualMember member = new VirtualMember();
  private HttpServer server;
  private Path config;

  @BeforeEach
  void start() throws Exception {
    var parser = new MatcherParser(MatcherParser.Mode.FALLBACK, "api");
    Function<String, Matcher> matchers = parser::one;
    var metrics = new PrometheusRegistry();
    var conventions = new Conventions();

    server =
        LoopbackServer.start(
            "",
            List.of(
                new Errors(List.of(conventions)),
                conventions,
                new AlertsResource(member.services().alerts(), matchers),
                new AlertPostHandler(
                    member.services().alerts(),
                    parser::accepts,
                    AlertBounds.NONE,
                    AlertPool.small(),
                    new ApiMetrics(metrics)),
                new SilencesResource(member.services().silences(), matchers),
                new SilencePostHandler(member.services().silences(), parser::accepts),
                new SilenceResource(member.services().silences()),
                new StatusResource(member.services(), matchers, "0.34.0")),
            metrics);
    config = Files.writeString(folder.resolve("am.yml"), CONFIG);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private String url() {
    return "http://127.0.0.1:" + server.addresses().getFirst().getPort();
  }

  private CliRun ask(String... arguments) {
    var all = new ArrayList<>(List.of("--alertmanager.url=" + url()));
    all.addAll(0, List.of("amtool"));
    all.addAll(Arrays.asList(arguments));
    return CliRun.of(all.toArray(String[]::new));
  }

  @Test
  void anAlertThatIsAddedIsFoundByItsName() {
    CliRun added = ask("alert", "add", "Slow", "job=api", "--annotation=summary=It is slow");

    CliRun found = ask("alert", "Slow");

    assertThat(added).isEqualTo(new CliRun(0, "", ""));
    assertThat(member.alerts().getFirst().labels())
        .isEqualTo(Labels.of("alertname", "Slow", "job", "api"));
    assertThat(found.out())
        .isEqualTo(
            """
            Alertname  Starts At                Summary     State  \s
            Slow       2026-01-02 03:04:05 UTC  It is slow  active \s
            """);
    assertThat(ask("alert", "query", "Other").out()).doesNotContain("Slow");
    assertThat(ask("alert", "-o", "json").out()).startsWith("[{\"annotations\":{\"summary\":");
  }

  @Test
  void aLabelWithAnotherOperatorIsRejected() {
    assertThat(ask("alert", "add", "a=~b"))
        .isEqualTo(
            new CliRun(1, "", "amtool: error: labels must be specified as key=value pairs\n"));
  }

  @Test
  void aSilenceIsAddedShownAndExpired() {
    CliRun added = ask("silence", "add", "a=b", "c=~d|e", "-c", "why", "-a", "ada", "-d", "2h");

    assertThat(added).isEqualTo(new CliRun(0, VirtualMember.ID + "\n", ""));
    assertThat(ask("silence", "query", "-q").out()).isEqualTo(VirtualMember.ID + "\n");
    assertThat(ask("silence").out())
        .contains("ID  ", VirtualMember.ID + "  a=\"b\" c=~\"d|e\"  20", "ada", "why");
    assertThat(ask("silence", "expire", VirtualMember.ID).status()).isZero();
    assertThat(member.silences()).singleElement().matches(Silence::expired);
    assertThat(ask("silence", "expire", VirtualMember.SECOND_ID).err())
        .startsWith("amtool: error: [DELETE /silence/{silenceID}][404] deleteSilenceNotF");
  }

  @Test
  void aSilenceWithContradictoryMatchersIsAddedWithAWarning() {
    CliRun added = ask("silence", "add", "job=a", "job=b", "-c", "why");

    assertThat(added.out()).isEqualTo(VirtualMember.ID + "\n");
    assertThat(added.err()).startsWith("Warning: ").contains("job=\"a\" and job=\"b\"");
  }

  @Test
  void missingSilenceFieldsAreReported() {
    assertThat(ask("silence", "add", "-c", "x").err()).contains("no matchers specified");
    assertThat(ask("silence", "add", "a=b").err()).contains("comment required by config");
    assertThat(ask("silence", "add", "a=b", "-c", "x", "-d", "0s").err())
        .contains("silence duration must be greater than 0");
    assertThat(ask("silence", "expire").err()).contains("no silence IDs specified");
    assertThat(CliRun.of("silence").err())
        .isEqualTo("tocsin: error: required flag --alertmanager.url not provided\n");
  }

  @Test
  void exportedSilencesCanBeImported() throws Exception {
    ask("silence", "add", "a=b", "-c", "why", "-a", "ada");
    String json = ask("silence", "-o", "json").out();
    stop();
    member.close();
    member = new VirtualMember();
    start();

    CliRun imported =
        CliRun.of(
            ConfigDefaults.of(List.of()), json, "silence", "import", "--alertmanager.url=" + url());

    assertThat(imported).isEqualTo(new CliRun(0, VirtualMember.ID + "\n", ""));
    assertThat(member.silences().getFirst().comment()).isEqualTo("why");
    assertThat(ask("silence", "import").err()).contains("couldn't unmarshal");
    assertThat(importing(json + json).out()).isEqualTo((VirtualMember.ID + "\n").repeat(2));
    assertThat(importing(json + "{}").err()).contains("expected a list of silences on line");
  }

  private CliRun importing(String json) {
    return CliRun.of(
        ConfigDefaults.of(List.of()),
        json,
        "silence",
        "import",
        "-w",
        "1",
        "--alertmanager.url=" + url());
  }

  @Test
  void aCurlyQuoteInAMatcherIsAnError() {
    assertThat(ask("silence", "add", "-c", "why", "env=\u201cprod\u201d").err())
        .contains("curly quote");
    assertThat(member.silences()).isEmpty();
  }

  @Test
  void theClusterAndTheConfigurationAreShown() {
    assertThat(ask("cluster").out()).isEqualTo("Cluster Status:  ready\nNode Name:       a\n");
    assertThat(ask("config").out())
        .isEqualTo(member.services().member().pipeline().config().printed() + "\n")
        .contains("route:\n  receiver: team-x\n");
    assertThat(ask("config", "-o", "json").out()).startsWith("{\"cluster\":{");
    assertThat(ask("cluster", "-o", "extended").out())
        .endsWith("\nAddress      Name\n127.0.0.1:1  a  \n");
  }

  @Test
  void theRoutingTreeIsDrawn() {
    assertThat(CliRun.of("config", "routes", "--config.file=" + config).out())
        .isEqualTo(
            """
            Routing tree:
            .
            └── default-route  receiver: team-x
                ├── {service="a"}  continue: true  receiver: team-y
                │\u00a0\u00a0 └── {severity="critical"}  receiver: pager
                └── {team="z"}  receiver: team-z

            """);
  }

  @Test
  void onlyMatchingRoutesAreDrawn() {
    String tree =
        CliRun.of("config", "routes", "test", "--config.file=" + config, "--tree", "service=a")
            .out();
    assertThat(tree).contains("└── default-route\n    └── {service=\"a\"}  receiver: team-y\n");
  }

  @Test
  void labelsAreRoutedAndTheReceiversCompared() {
    String file = "--config.file=" + config;

    CliRun routed = CliRun.of("config", "routes", "test", file, "service=a", "team=z");
    CliRun other =
        CliRun.of("config", "routes", "test", file, "--verify.receivers=pager", "team=z");
    CliRun wrong = CliRun.of("amtool", "config", "routes", "test", file, "{foo=bar}");

    assertThat(routed).isEqualTo(new CliRun(0, "team-y,team-z\n", ""));
    assertThat(other.status()).isEqualTo(1);
    assertThat(other.out()).contains("WARNING: Expected receivers did not match");
    assertThat(wrong)
        .isEqualTo(
            new CliRun(
                1,
                "",
                "amtool: error: Failed to parse labels: unexpected open or close"
                    + " brace: {foo=bar}\n\n"));
  }

  @Test
  void aConfigurationIsCheckedWhole() throws Exception {
    Path bad = Files.writeString(folder.resolve("bad.yml"), "route: {receiver: nobody}\n");

    CliRun good = CliRun.of("check-config", config.toString());
    CliRun refused = CliRun.of("check-config", bad.toString());

    assertThat(good)
        .isEqualTo(
            new CliRun(
                0,
                """
                Checking '%s'  SUCCESS
                Found:
                 - global config
                 - route
                 - 0 inhibit rules
                 - 4 receivers
                 - 0 templates
                Note: %s:12: receiver "pager" has no integration, so the alerts of its routes are discarded; add one, or route them to "null"

                """
                    .formatted(config, config),
                ""));
    assertThat(refused.status()).isEqualTo(1);
    assertThat(refused.out()).contains("FAILED", "bad.yml:1");
    assertThat(refused.err()).contains("failed to validate 1 file(s)");
  }

  @Test
  void theCommandLineOverridesTheDefaultsFile() throws Exception {
    Path file =
        Files.writeString(
            folder.resolve("cli.yml"),
            "alertmanager.url: " + url() + "\nauthor: ada\ncomment_required: false\n");
    var defaults = ConfigDefaults.of(List.of(folder.resolve("none.yml"), file));

    CliRun.of(defaults, "", "silence", "add", "a=b");
    assertThat(member.silences().getFirst().createdBy()).isEqualTo("ada");
    CliRun.of(defaults, "", "silence", "add", "a=b", "--author=bob");
    assertThat(member.silences().getLast().createdBy()).isEqualTo("bob");
  }

  @Test
  void verboseCanBeSetInTheConfigurationFile() throws Exception {
    Path file = Files.writeString(folder.resolve("cli.yml"), "verbose: true\n");
    CliRun run =
        CliRun.of(
            ConfigDefaults.of(List.of(file)),
            "",
            "alert",
            "query",
            "Down",
            "--enable-feature=classic-mode",
            "--alertmanager.url=" + url());
    assertThat(run.err()).contains(" as alertname=\"Down\" (classic mode)\n");
  }

  @Test
  void ruleFilesAreCheckedWithLint() throws Exception {
    Path rules =
        Files.writeString(
            folder.resolve("rules.yml"),
            """
            groups:
            - name: g
              rules:
              - {record: a, expr: sum(up)}
              - {record: a, expr: sum(up)}
            """);
    Path bad =
        Files.writeString(
            folder.resolve("bad.yml"), "groups: [{name: g, rules: [{record: a, expr: sum(}]}]\n");

    assertThat(CliRun.of("check", "rules", "--lint=none", rules.toString()).out())
        .isEqualTo("Checking " + rules + "\n  SUCCESS: 2 rules found\n\n");
    assertThat(CliRun.of("check", "rules", rules.toString()).status()).isZero();
    CliRun fatal = CliRun.of("check", "rules", "--lint-fatal", rules.toString());
    assertThat(fatal.status()).isEqualTo(3);
    assertThat(fatal.err()).contains("1 duplicate rule(s) found", "Metric: a");
    assertThat(CliRun.of("check", "rules", bad.toString()).status()).isEqualTo(1);
  }

  @Test
  void anExpressionIsFormattedAndAWrongOneIsPointedAt() {
    assertThat(CliRun.of("promql", "format", "sum  by(a)(up)").out())
        .isEqualTo("sum by (a) (up)\n");
    assertThat(CliRun.of("promtool", "promql", "format", "sum(").err())
        .startsWith("promtool: error: ")
        .contains("parse error");
  }

  @Test
  void everySubcommandHasHelp() {
    List<String> subcommands =
        CommandList.of(Cli.definition("tocsin"))
            .lines()
            .filter(line -> line.startsWith("  "))
            .map(line -> line.strip().split(" {2,}", 2)[0])
            .toList();
    assertThat(subcommands).contains("silence add", "check-config", "check rules", "outbox retry");
    for (String subcommand : subcommands) {
      for (String flag : List.of("--help", "-h")) {
        CliRun ran = CliRun.of((subcommand + " " + flag).split(" "));
        assertThat(ran.err()).as("complaints of %s %s", subcommand, flag).isEmpty();
        assertThat(ran.out()).startsWith("Usage: tocsin " + subcommand + " ");
        assertThat(ran.status()).as("status of %s %s", subcommand, flag).isZero();
      }
    }
    assertThat(CliRun.of("amtool", "silence", "add", "-h").out())
        .startsWith("Usage: amtool silence add ")
        .contains("--comment");
    assertThat(CliRun.of("help", "silence").out()).contains("Import silences.");
    assertThat(CliRun.of("amtool", "--help").out()).contains("silence add ", "check-config ");
  }

  @Test
  void anUnknownFlagIsNamed() {
    assertThat(CliRun.of("alert", "--colour"))
        .satisfies(ran -> {
          assertThat(ran.status()).isEqualTo(1);
          assertThat(ran.err())
              .isEqualTo("tocsin: error: unknown long flag '--colour', try --help\n");
        });
    assertThat(CliRun.of("amtool", "--version").out()).matches("(?s)amtool, version \\d+\\.\\d+.*");
  }

  @Test
  void aMistypedSubcommandOrFlagGetsASuggestion() {
    assertThat(CliRun.of("check", "rulse", "a.yml").err()).contains("Did you mean 'rules'?");
    assertThat(CliRun.of("amtool", "alret").err()).contains("Did you mean 'alert'?");

    assertThat(CliRun.of("silence", "add", "--coment=x", "a=b").err())
        .contains("Did you mean '--comment'?");
  }

  @Test
  void aCommandThatNeedsAServerTriesTheLocalOne() {
    assertThat(CliRun.beside(url(), "alert", "add", "Local").status()).isZero();
    assertThat(CliRun.beside(url(), "alert").out()).contains("Local");
    assertThat(CliRun.beside(url(), "alert", "--alertmanager.url=").err())
        .contains("required flag");
    assertThat(CliRun.beside(url(), "amtool", "alert").err()).contains("required flag");
  }

  @Test
  void theLocalServerChangesNoCommandThatWorksWithoutOne() throws Exception {
    Path rules =
        Files.writeString(
            folder.resolve("rules.yml"), "groups: [{name: g, rules: [{alert: A, expr: up == 0}]}]");
    for (String command :
        List.of("config routes -v --config.file=" + config, "check rules -v " + rules)) {
      CliRun alone = CliRun.of(command.split(" "));
      assertThat(alone.status()).isZero();
      assertThat(CliRun.beside(url(), command.split(" "))).isEqualTo(alone);
    }
  }

  @Test
  void aLocalServerThatHasStoppedLeadsToTheFlag() {
    String local = url();
    server.close();
    assertThat(CliRun.beside(local, "explain", "A").err())
        .contains(local, "name another server with --alertmanager.url");
  }
}
