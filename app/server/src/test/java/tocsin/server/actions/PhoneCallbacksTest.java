package tocsin.server.actions;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// Whole members that page Ana through mocks.
@Tag("long")
final class PhoneCallbacksTest {
  private static final String ACKS = "/api/tocsin/v1/acks";
  private static final String ANA = "+15555550101";
  private static final String ROUTING =
      """
      route: {receiver: pager, group_by: [alertname], group_wait: 1s}
      receivers:
        - name: pager
        - name: call
          twilio_configs:
            - &ana {api_url: '%1$s', callback_url: '%2$s', account_sid: AC1, auth_token: ana-token, from: '+15555550100', to: '+15555550101'}
        - {name: sms, twilio_configs: [{<<: *ana, mode: sms}]}
        - {name: push, pushover_configs: [{api_url: '%1$s', user_key: u, token: app-token, acknowledge: true}]}
        - {name: other, twilio_configs: [{<<: *ana, auth_token: other-token}]}
      """;
  private static final String ON_CALL =
      """
      on_call:
        people: {ana: {notify: [%s]}}
        schedules:
          db: {location: UTC, fallback: other, rotations: [{people: [ana], start: '2020-01-01T00:00', length: 1w}]}
      outbox: {receivers: {pager: {escalations: [{schedule: db, after: 0s}]}}}
      """;

  @TempDir Path folder;
  private FakePhones phones;
  private Installation site;

  @BeforeEach
  void start() throws IOException {
    phones = new FakePhones();
    site = new Installation(folder);
    Files.writeString(
        folder.resolve("alertmanager.yml"), ROUTING.formatted(phones.url(), FakePhones.CALLBACK));
  }

  @AfterEach
  void stop() throws IOException {
    site.close();
    phones.close();
  }

  private Endpoint member(String steps, String... flags) throws Exception {
    Path own = Files.writeString(folder.resolve("tocsin.yml"), ON_CALL.formatted(steps));
    return site.tocsin(
        "data",
        Stream.concat(Stream.of("--tocsin.config=" + own), Stream.of(flags))
            .toArray(String[]::new));
  }

  @Test
  void anUndeliveredSmsLeadsToACallWhoseKeyAcknowledges() throws Throwable {
    phones.smsOutcome = "{\"status\": \"undelivered\", \"error_code\": 30034}";
    Endpoint member = member("{receiver: sms}, {receiver: call, after: 1h}");
    member.fire("Disk/1");
    eventually(() ->
        assertThat(member.get("/api/tocsin/v1/history"))
            .contains("queued as CA1", "was not delivered (error 30034"));
    assertThat(phones.received("Calls.json"))
        .singleElement()
        .asString()
        .contains("<Gather numDigits=\"1\" action=\"" + FakePhones.CALLBACK);
    assertThat(member.get("/api/tocsin/v1/explain?filter=alertname%3DDisk"))
        .contains("not-delivered");
    JsonNode person = member.json("/api/tocsin/v1/noise").at("/people/0");
    assertThat(person.path("name").asText()).isEqualTo("ana");
    assertThat(person.path("notifications").asInt()).isEqualTo(2);
    assertThat(member.get("/noise")).contains("<td data-name=\"Person\"><b>ana</b>");

    Map<String, String> key = Map.of("CallSid", "CA1", "Digits", "1");
    assertThat(phones.post(member, "wrong", key)).startsWith("401");
    assertThat(phones.post(member, "other-token", key)).contains("is unknown");
    assertThat(phones.post(member, "ana-token", Map.of("CallSid", "CA1", "Digits", "2")))
        .contains("Not acknowledged. Press 1");
    assertThat(member.json(ACKS)).isEmpty();

    assertThat(phones.post(member, "ana-token", key))
        .isEqualTo("200 <Response><Say>Acknowledged.</Say></Response>");
    assertThat(member.json(ACKS).findValuesAsText("createdBy")).containsExactly("ana");
  }

  @Test
  void onlyTheRecipientsCodeAcknowledgesAlsoAfterARestart() throws Throwable {
    Endpoint first = member("{receiver: sms}");
    first.fire("Disk/1");
    eventually(() -> assertThat(first.get("/api/tocsin/v1/history")).contains("queued as SM1"));
    String code =
        phones.received("Messages.json").getFirst().replaceFirst("(?s).*reply: ack (\\d+).*", "$1");
    site.stop(first);
    Endpoint member = member("{receiver: sms}");

    assertThat(sms(member, "+15555550199", "ack " + code)).isEqualTo("200 <Response/>");
    assertThat(sms(member, ANA, code)).isEqualTo("200 <Response/>");
    assertThat(sms(member, ANA, "ack")).contains("is unknown");
    assertThat(sms(member, ANA, "ack 1" + code)).contains("is unknown");
    assertThat(member.json(ACKS)).isEmpty();

    assertThat(sms(member, ANA, "Ack " + code + ". ")).contains("<Message>Acknowledged.");
    assertThat(member.json(ACKS).findValuesAsText("comment")).containsExactly("By SMS");
  }

  @Test
  void aReceiverTestWaitsForTheOutcome() throws Throwable {
    phones.callOutcome = "{\"status\": \"no-answer\"}";
    Endpoint member = member("{receiver: call}");

    assertThat(member.send("POST", "/api/tocsin/v1/receivers/test?name=call", ""))
        .contains("the call was not answered");
  }

  @Test
  void pushoverAcknowledgesAndItsAlarmStopsWithTheAlert() throws Throwable {
    Endpoint member = member("{receiver: push}");
    member.fire("Disk/1");
    eventually(
        () -> assertThat(phones.received("/1/receipts/r1.json?token=app-token")).isNotEmpty());
    member.resolve("Disk/1");
    eventually(
        () -> assertThat(phones.received("/1/receipts/r1/cancel.json token=app-token")).hasSize(1));

    phones.alarmOutcome = "{\"acknowledged\": 1}";
    member.fire("Load/1");
    eventually(
        () -> assertThat(member.json(ACKS).findValuesAsText("createdBy")).containsExactly("ana"));
    assertThat(member.get("/api/tocsin/v1/history"))
        .contains("the alarm was cancelled")
        .doesNotContain("app-token");
  }

  private String sms(Endpoint member, String from, String body) throws Exception {
    return phones.post(
        member, "ana-token", Map.of("MessageSid", "SM9", "From", from, "Body", body));
  }
}
