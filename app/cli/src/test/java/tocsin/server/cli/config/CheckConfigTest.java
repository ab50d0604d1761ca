package tocsin.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.cli.CliRun;

final class CheckConfigTest {
  private static final Map<String, String> FILES =
      Map.of(
          "alertmanager.yml",
              """
              route: {receiver: pager}
              receivers:
                - name: pager
                - {name: phone, webhook_configs: [{url_file: absent.url}]}
              """,
          "tocsin.yml",
              """
              rule_files: [rules.yml]
              evaluation: {quarantine: true}
              scopes: {label: team, teams: {shop: {route_files: [shop.yml]}}}
              on_call:
                people: {ana: {notify: [{receiver: phone}]}}
                schedules:
                  db: {fallback: phone, rotations: [{people: [ana], start: 2020-01-01 09:00, length: 1w}]}
              outbox: {receivers: {pager: {escalations: [{schedule: db, after: 0s}]}}}
              """,
          "rules.yml", "groups: [{name: g, rules: [{alert: Down, expr: up == 0}]}]",
          "shop.yml", "{route: {receiver: chat}, receivers: [{name: chat}]}",
          "web.yml", "http_server_config: {}");

  @TempDir private Path folder;

  private CliRun check(String right, String wrong, boolean strict) throws IOException {
    for (var file : FILES.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue().replace(right, wrong));
    }
    return CliRun.of(
        "check-config",
        folder.resolve("alertmanager.yml").toString(),
        "--tocsin.config=" + folder.resolve("tocsin.yml"),
        "--web.config.file=" + folder.resolve("web.yml"),
        "--strict=" + strict);
  }

  @Test
  void validFilesPassWithoutTheirSecrets() throws IOException {
    CliRun ran = check("", "", true);

    assertThat(ran.status()).as(ran.out() + ran.err()).isZero();
    assertThat(ran.out()).contains("1 rule groups", "1 schedules", "1 files of teams");
  }

  @ParameterizedTest
  @CsvSource({
    "receiver: phone,receiver: fone,tocsin.yml:5",
    "up == 0,up ==,rules.yml:1",
    "name: chat,name: other,shop.yml:1",
    "http_server_config,http,web.yml:1"
  })
  void aMistakeInAnyFileFails(String right, String wrong, String place) throws IOException {
    CliRun ran = check(right, wrong, false);

    assertThat(ran.status()).isOne();
    assertThat(ran.out()).contains(place);
  }

  @ParameterizedTest
  @CsvSource({
    "[rules.yml],[rule.yml],no file matches",
    "outbox:,#,nothing pages schedule",
    "webhook_configs: [{url_file: absent.url}],'',reaches no integration"
  })
  void aWarningFailsOnlyAStrictCheck(String right, String wrong, String warning)
      throws IOException {
    CliRun ran = check(right, wrong, false);

    assertThat(ran.status()).isZero();
    assertThat(ran.err()).contains("WARNING", warning);
    assertThat(check(right, wrong, true).status()).isOne();
  }

  @Test
  void theWrongCommandNamesTheRightOne() throws IOException {
    check("", "", false);
    String own = folder.resolve("tocsin.yml").toString();

    assertThat(CliRun.of("check-config", own).out()).contains("--tocsin.config=");
    assertThat(CliRun.of("check", "config", own).err()).contains("--tocsin.config=");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          slack_configs: [{api_url_file: a}] | slack_configs: [{api_url_file: ./a}] | true
          slack_configs: [{api_url_file: a}] | slack_configs: [{api_url_file: b}] | false
          slack_configs: [{channel: a}] | slack_configs: [{channel: b}] | true
          slack_configs: [{}] | webhook_configs: [{url: 'http://chat.example/hook'}] | true
          email_configs: [{to: a@example.org}] | email_configs: [{to: b@example.org}] | true
          email_configs: [{to: a@example.org}] | email_configs: [{to: b@example.org, smarthost: 'other:25'}] | false
          telegram_configs: [{bot_token: a, chat_id: 1}] | telegram_configs: [{bot_token: a, chat_id: 2}] | true
          pagerduty_configs: [{routing_key: a}] | pagerduty_configs: [{routing_key: b}] | false
          """)
  void integrationsWithOneEndpointBreakTogether(String loud, String quiet, boolean isShared)
      throws IOException {
    Path routing =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            """
            global: {slack_api_url: 'http://chat.example/hook', smtp_smarthost: 'mail:25', smtp_from: t@example.org}
            route:
              receiver: drop
              routes: [{matchers: [severity=critical], receiver: loud}, {matchers: [severity=warning], receiver: quiet}]
            receivers: [{name: drop}, {name: loud, %s}, {name: quiet, %s}]
            """
                .formatted(loud, quiet));
    assertThat(CliRun.of("check-config", routing.toString()).out())
        .contains(
            "If the receiver \"loud\" breaks, "
                + (isShared
                    ? "nobody will hear of it; name another"
                    : "TocsinReceiverFailing will go to \"quiet\""));
  }

  private CliRun checkProblems(String routes, String section, String... command)
      throws IOException {
    Path routing =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            """
            route: {receiver: chat, routes: [%s]}
            receivers: [{name: chat, webhook_configs: [{url_file: absent}]}, {name: pager, webhook_configs: [{url_file: missing}]}, {name: empty}]
            """
                .formatted(routes));
    Path own = Files.writeString(folder.resolve("tocsin.yml"), "problems: {" + section + "}");
    return CliRun.of(
        Stream.concat(
                Stream.of(command),
                Stream.of(routing.toString(), "--tocsin.config=" + own, "--strict"))
            .toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "''|''|nobody will hear of it; name another",
        "{matchers: [severity=critical], receiver: pager}|''|nobody will hear of it; name",
        "{matchers: [team=a], receiver: pager}|labels: {team: a}|will go to \"pager\"",
        "{matchers: [team=a]}, {matchers: [severity=critical], receiver:"
            + " pager}|last_resort: pager|no other receiver may be woken",
        "''|last_resort: pager|will go to \"pager\"",
        "''|last_resort: empty, stop_watchdog: true|Watchdog will stop",
        "''|alerts: false|is turned off"
      })
  void itSaysWhoWouldHearOfABrokenDefaultReceiver(String routes, String section, String text)
      throws IOException {
    CliRun ran = checkProblems(routes, section, "check-config");
    assertThat(ran.status()).isZero();
    assertThat(ran.out()).contains("If the receiver \"chat\" breaks", text);
    assertThat(checkProblems(routes, section, "amtool", "check-config").out())
        .doesNotContain("breaks");
  }

  @Test
  void itNamesTheReceiversWhoseLostPagesNobodyWouldHearOf() throws IOException {
    String routes = "{matchers: [team=a], receiver: pager}, {receiver: empty}";
    assertThat(checkProblems(routes, "", "check-config").out())
        .contains("loses an urgent alert, nobody will hear of it: \"pager\"");
    assertThat(checkProblems(routes, "last_resort: chat", "check-config").out())
        .doesNotContain("loses an urgent alert");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "labels: {severity: page}|sets the label severity itself",
        "labels: {team: a}, alerts: false|have no effect",
        "last_resort: boss|undefined receiver",
        "last_resort: empty|but is the last resort",
        "stop_watchdog: true|needs last_resort",
        "last_resort: pager, alerts: false|gets nothing",
        "disable: [RuleFailing]|expected one of"
      })
  void aSettingForProblemsThatCannotWorkIsReported(String section, String text) throws IOException {
    CliRun ran = checkProblems("", section, "check-config");
    assertThat(ran.status()).isOne();
    assertThat(ran.out() + ran.err()).contains(text);
  }

  @Test
  void itSaysWhichFieldsReplaceTheLayoutAndStillPasses() throws IOException {
    Path routing =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            """
            global: {layout: tocsin, slack_api_url: 'http://slack'}
            route: {receiver: a, routes: [{receiver: b, continue: true}, {receiver: c}]}
            receivers:
              - {name: a, slack_configs: &own [{title: t, text: x, footer: f}]}
              - {name: b, slack_configs: *own}
              - {name: c, slack_configs: [{}], discord_configs: [{webhook_url: 'http://d', title: t}]}
            """);
    CliRun ran = CliRun.of("check-config", routing.toString(), "--strict");
    assertThat(ran.status()).as(ran.err()).isZero();
    assertThat(ran.out())
        .containsOnlyOnce("The layout is on")
        .contains(
            "slack_configs of \"a\", \"b\", text replaces the list of alerts, and title"
                + " the heading");
  }

  @Test
  void anAdvisoryFailsOnlyWithItsOwnFlag() throws IOException {
    CliRun strict =
        check(
            "route: {receiver: pager}",
            "route: {receiver: pager, routes: [{}, {receiver: phone}]}",
            true);
    assertThat(strict.status()).isZero();
    assertThat(strict.err()).contains("WARNING (advisory): ", "unreachable");

    assertThat(
            CliRun.of(
                    "check-config",
                    folder.resolve("alertmanager.yml").toString(),
                    "--fail-on-advisory")
                .status())
        .isOne();
  }

  @Test
  void theRoutesOfTeamsGetAdvisoriesToo() throws IOException {
    assertThat(
            check("{receiver: chat},", "{receiver: chat, routes: [{matchers: [a=b, a=c]}]},", true)
                .err())
        .contains("shop.yml:1", "unreachable");
  }

  @Test
  void whatNothingUsesIsOnlyANote() throws IOException {
    assertThat(check("", "", true).out())
        .doesNotContain("gets no alerts")
        .contains("not on this machine: \"absent.url\"");
    Files.writeString(
        folder.resolve("alertmanager.yml"),
        "time_intervals: [{name: night}]",
        StandardOpenOption.APPEND);

    CliRun alone =
        CliRun.of(
            "check-config",
            folder.resolve("alertmanager.yml").toString(),
            "--strict",
            "--fail-on-advisory");

    assertThat(alone.status()).isZero();
    assertThat(alone.out())
        .contains(
            "tocsin.yml was not checked",
            "alertmanager.yml:4: receiver \"phone\" gets no alerts",
            "time interval \"night\" has no effect");
  }

  @Test
  void aPagerThatGetsNothingIsNoted() throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("a.yml"),
            """
            route: {receiver: main, routes: [{receiver: oncall, continue: true}]}
            receivers: [{name: oncall}, {name: main, pagerduty_configs: [{routing_key: <secret>}]}]
            """);
    CliRun ran = CliRun.of("check-config", file.toString(), "--strict");
    assertThat(ran.status()).isZero();
    assertThat(ran.out()).contains("\"oncall\" has no integration", "\"main\" gets no alerts");
    assertThat(ran.err()).contains("placeholder");
  }

  @Test
  void aSecretInThePlaceOfItsFileIsNotPrinted() throws IOException {
    CliRun ran = check("absent.url", "'https://hooks.example.com/T0/s3cret'", true);
    assertThat(ran.out() + ran.err()).contains("remove _file").doesNotContain("s3cret");
  }

  @Test
  void aPathInThePlaceOfItsSecretGetsAnAdvisory() throws IOException {
    assertThat(
            check(
                    "webhook_configs: [{url_file: absent.url}]",
                    "pagerduty_configs: [{routing_key: /etc/pager/key}]",
                    true)
                .err())
        .contains("looks like a path");
  }
}
