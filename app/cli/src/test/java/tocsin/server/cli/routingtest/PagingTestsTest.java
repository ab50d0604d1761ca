package tocsin.server.cli.routingtest;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.server.cli.CliRun;

final class PagingTestsTest {
  private static final Path FILES = Path.of("src/test/resources/paging").toAbsolutePath();
  private static final String VALID =
      """
      alertmanager_config: FILES/alertmanager.yml
      tocsin_config: FILES/tocsin.yml
      tests:
        - input_alerts: [{labels: {alertname: Down}}]
          start_timestamp: 2027-03-30T03:00:00Z
          paging_test: [{to: 20m, exp_pages: [{person: ben}, {person: cleo}]}]
          name: x
      """;

  @ParameterizedTest
  @ValueSource(strings = {"on-call-tests.yml", "server-tests.yml", "long-tests.yml"})
  void theExpectedPeopleArePaged(String file) {
    CliRun ran = CliRun.of("test", "rules", FILES.resolve(file).toString());

    assertThat(ran.status()).as(ran.err()).isZero();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          person: ben | person: ana | {at: 30s, person: ben, receiver: ben-push} for Down
          person: ben | person: ben, at: 1m | {at: 1m, person: ben}
          person: ben | receiver: lead | {receiver: lead}
          ben}, {person: cleo | cleo}, {person: ben | pages from 0s to 20m
          to: 20m | to: 40m | {at: 30m30s, receiver: lead}
          to: 20m | to: 20s | got: no page
          person: ben | person: benn | such as ana, ben, cleo
          start_timestamp | external_url | set start_timestamp
          tocsin_config | #tocsin_config | needs tocsin_config
          Down | Down, service: web | The calendar of web is empty
          name: x | input_acks: [{from: 1m, labels: {a: b}}] | no alert with
          name: x | input_acks: [{from: 2h, until: 1h}] | must be after from
          name: x | input_failures: [{receiver: pager}] | not a receiver with an integration
          name: x | input_failures: [{receiver: lead, kind: not-answered}] | only twilio_configs
          name: x | input_overrides: [{schedule: db, add: dan}] | unknown person
          name: x | input_overrides: [{schedule: bd, add: ana}] | not a schedule
          name: x | input_pings: [{heartbeat: job}] | not a heartbeat
          name: x | input_calendars: [{schedule: web, file: a.ics}] | no such file
          """)
  void aMistakeFailsWithItsCause(String right, String wrong, String message, @TempDir Path folder)
      throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("tests.yml"),
            VALID.replace(right, wrong).replace("FILES", FILES.toString()));

    CliRun ran = CliRun.of("test", "rules", file.toString());

    assertThat(ran.status()).isOne();
    assertThat(ran.err()).contains(message);
  }

  @ParameterizedTest
  @CsvSource({"Down,false", "Dwon,true"})
  void labelsThatMatchNoAlertGetAWarning(String name, boolean warns, @TempDir Path folder)
      throws IOException {
    String text =
        VALID
            .replace(
                "paging_test: [",
                "paging_test: [{to: 1s, labels: {alertname: " + name + "}, exp_pages: []}, ")
            .replace("T03:00:00Z", " 05:00:00 +02:00")
            .replace("FILES", FILES.toString());
    CliRun ran =
        CliRun.of("test", "rules", Files.writeString(folder.resolve("tests.yml"), text).toString());
    assertThat(ran.status()).as(ran.err()).isZero();
    assertThat(ran.err().contains("match no alert")).isEqualTo(warns);
  }
}
