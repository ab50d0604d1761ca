package tocsin.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.routing.Route;
import tocsin.yaml.Problems;

final class TeamConfigTest {
  private static final String SECRET = "hunter2: #\"${HOME}";
  private static final String MAIN =
      """
      expand_env: true
      include: ['*.yml']
      route: {receiver: default}
      receivers: [{name: default}]
      """;
  @TempDir Path folder;
  private final Map<String, String> environment =
      new HashMap<>(Map.of("TOKEN", SECRET, "URL", "http://127.0.0.1:1/hunter2\n", "WAIT", "7s"));
  private Problems problems = new Problems();

  private AlertmanagerFile reader() {
    problems = new Problems();
    return OfflineReader.with(environment);
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    return Files.writeString(folder.resolve(name), text);
  }

  private AlertmanagerFile.Read read(String text) throws IOException {
    return reader()
        .read(write("main.yml", text), text, problems)
        .orElseThrow(() -> new AssertionError(problems.report()));
  }

  private String errors(String text) throws IOException {
    assertThat(reader().read(write("main.yml", text), text, problems)).isEmpty();
    return problems.report();
  }

  private static String team(String name) {
    return "routes: [{receiver: X, matchers: [team=X]}]\nreceivers: [{name: X}]\n"
        .replace("X", name);
  }

  @Test
  void routesAreInsertedInPlaceOrAppended() throws IOException {
    write("teams/b.yml", team("b") + "templates: ['*.tmpl']");
    write("teams/a.yml", "\ufeff" + team("a").replace("\n", "\r\n"));
    write("teams/empty.yml", "# nothing yet\n");
    write("z.yml", team("z"));
    String main =
        MAIN.replace(
            "receiver: default", "receiver: default, routes: [{include: 'teams/*.yml'}, {}]");
    AlertmanagerFile.Read read = read(main);
    assertThat(read.pipeline().route().children())
        .map(Route::receiver)
        .containsExactly("a", "b", "default", "z");
    assertThat(read.warnings())
        .singleElement()
        .asString()
        .contains("z.yml:1", "unreachable", "main.yml:3");
    write("z.yml", "{");
    assertThat(reader().watchedGlobs(folder.resolve("main.yml"), main))
        .containsExactlyInAnyOrder(
            folder + "/*.yml", folder + "/teams/*.yml", folder + "/teams/*.tmpl");
  }

  @Test
  void errorsNameTheIncludedFileAndLineButNoSecret() throws IOException {
    write(
        "a.yml",
        """
        receivers: [{name: default}]
        routes:
        - receiver: typo
          group_wait: ${TOKEN}
        """);
    assertThat(errors(MAIN))
        .contains(
            "a.yml:1: receivers[0].name",
            "main.yml:4",
            "a.yml:3: routes[0].receiver",
            "a.yml:4: routes[0].group_wait")
        .doesNotContain("hunter2");
    write("a.yml", "global: {}\nroutes:\n- receiver: ${UNSET}\n- receiver: ${WAIT:?x}");
    assertThat(errors(MAIN)).contains("a.yml:1: global", "a.yml:3", "UNSET is not set", "a.yml:4");
    assertThat(errors(MAIN.replace("*", "gone"))).contains("main.yml:2", "not a file");
  }

  @Test
  void expansionIsOptInAndLeavesTemplatesAlone() throws IOException {
    String written = "${TOKEN} ${NO:-d} $${NO} ${1} $x ${{ 1 }}";
    String main =
        MAIN.replace("receiver: default", "receiver: default, labels: {a: '" + written + "'}");
    assertThat(read(main).pipeline().route().labels())
        .containsEntry("a", SECRET + " d ${NO} ${1} $x ${{ 1 }}");
    AlertmanagerFile.Read literal = read(main.replace("expand_env: true", ""));
    assertThat(literal.pipeline().route().labels()).containsEntry("a", written);
    assertThat(literal.sources().checksum()).isEmpty();
  }

  @Test
  void thePrintedConfigurationHidesVariablesAndLoadsAgain() throws IOException {
    write(
        "a.yml",
        """
        routes: [{receiver: a, group_wait: '${WAIT}'}]
        receivers:
        - name: a
          pagerduty_configs: [{url: '${URL}', routing_key: '${TOKEN}'}]
          webhook_configs:
          - url: ${URL}
            timeout: ${WAIT}
            payload: {key: '${TOKEN}', cert: '${TOKEN}'}
            http_config: {http_headers: {X-Key: {values: ['${TOKEN}']}}}
        """);
    AlertmanagerFile.Read read = read(MAIN);
    assertThat(read.printed())
        .contains("group_wait: 7s", "routing_key: <secret>")
        .doesNotContain("hunter2");
    assertThat(read(read.printed()).pipeline().route().children()).hasSize(1);
    environment.put("TOKEN", "other");
    assertThat(read(MAIN).sources().checksum()).isNotEqualTo(read.sources().checksum());
  }

  @Test
  void aSubmittedConfigurationReadsOnlyWhatTheRunningOneDoes() throws IOException {
    write("a.yml", "receivers: [{name: a, webhook_configs: [{url: '${URL}'}]}]");
    ConfigSources running = read(MAIN).sources();
    Path main = folder.resolve("main.yml");
    assertThat(reader().readSubmitted(main, MAIN.replace("default", "other"), running, problems))
        .isPresent();
    for (String text :
        List.of(MAIN.replace("default", "'${URL}'"), MAIN.replace("*.yml", "private/*"))) {
      assertThat(reader().readSubmitted(main, text, running, problems)).isEmpty();
      assertThat(problems.report()).contains("running configuration").doesNotContain("hunter2");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"prod\r", "prod\r\n", "prod\n", "\ufeffprod"})
  void theMarksOfAFileAreNoPartOfAVariable(String value) throws IOException {
    environment.put("ENV", value);

    assertThat(
            read("""
            expand_env: true
            route: {receiver: prod}
            receivers: [{name: '${ENV}'}]
            """)
                .pipeline()
                .receivers()
                .getFirst()
                .name())
        .isEqualTo("prod");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "matchers: [env=\u201cprod\u201d]",
        "match: {env: \u2018prod\u2019}",
        "matchers: ['env=\"prod\u200b\"']",
        "match_re: {env: prod\u00a0}"
      })
  void aPastedCharacterInAMatcherIsReported(String matcher) throws IOException {
    assertThat(
            read("route: {receiver: a, routes: [{" + matcher + "}]}\nreceivers: [{name: a}]")
                .warnings())
        .map(Problems.Problem::message)
        .anyMatch(warning -> warning.contains("U+") && warning.contains("counts as text"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pagerduty_configs: [{routing_key:planted}]",
        "pagerduty_configs: [{routing_key: a, send_resolved: true service_key:planted}]",
        "pagerduty_configs: [{routing_key: *planted}]",
        "pagerduty_configs: [{routing_key: !planted!x y}]",
        "pagerduty_configs: [{routing_key: 'a{{planted'}]",
        "slack_configs: [{api_url:https://hooks.example/planted}]",
        "slack_configs: [{https://hooks.example/planted}]",
        "slack_configs: [{api_url: 'htps://hooks.example/planted'}]",
        "slack_configs: [{api_url: 'https://hooks.example:planted/'}]",
        "webhook_configs: [{url: 'http://a', http_config: {basic_auth: {password:"
            + " a,Planted1}}}]",
        "webhook_configs: [{url: 'http://a', http_config: {proxy_url: 'htp://u:planted@a"
            + " b'}}]",
        "webhook_configs: [{url: 'http://a', http_config: {authorization: {type: Bearer"
            + " planted, credentials:planted}}}]",
        "webhook_configs: [{url: 'http://a', http_config: {http_headers:" + " {X-Key:planted}}}]",
        "webhook_configs: [{url: 'http://a', http_config: {oauth2: {client_id: a,"
            + " token_url: 'htp://u:planted@a b'}}}]",
        "email_configs: [{to: a@b, from: a@b, smarthost: 'smtp://u:planted@mail'}]",
        "telegram_configs: [{bot_token: a, chat_id: '123456789:plantedAAbbCCddEEff'}]"
      })
  void aMistypedSecretIsNotQuoted(String receiver) throws IOException {
    String text = "route: {receiver: a}\nreceivers: [{name: a, " + receiver + "}]";

    String report =
        reader()
            .read(write("main.yml", text), text, problems)
            .map(read -> Problems.lines(read.warnings()))
            .orElseGet(problems::report);

    assertThat(report).contains("main.yml:2").doesNotContainIgnoringCase("planted");
  }
}
