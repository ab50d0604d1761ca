package tocsin.twilio;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.http.Secret;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.labels.Labels;
import tocsin.notify.Notifier;
import tocsin.notify.SendContext;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Ticket;
import tocsin.receipt.Urgency;
import tocsin.template.TemplateException;

final class TwilioTest {
  private static final Sink.Reply QUEUED =
      Sink.json(201, "{\"sid\":\"CA1\",\"status\":\"queued\"}");

  private static Notifier notifier(Sink sink, String more) throws TemplateException {
    return Fixtures.read(
        new TwilioKind(),
        Fixtures.withTemplates(),
        "{api_url: '%s', account_sid: AC1, auth_token: secret, from: +15555550100, to: +15555550101, %s}"
            .formatted(sink.url(), more));
  }

  private static String form(Sink sink) {
    return URLDecoder.decode(sink.request().body(), UTF_8);
  }

  @Test
  void aCallSpeaksItsAlerts() throws Exception {
    try (var sink = new Sink(QUEUED)) {
      SendResult result =
          notifier(sink, "")
              .send(
                  SendRequest.first(
                      Fixtures.notification(
                          Fixtures.firing("<a&\u0001b>"),
                          Fixtures.firing("c"),
                          Fixtures.resolved("d"))));

      assertThat(result)
          .isEqualTo(
              new SendResult.Delivered(Map.of(), "queued as CA1")
                  .withTicket(new Ticket("CA1", "")));
      assertThat(sink.request().target()).isEqualTo("/2010-04-01/Accounts/AC1/Calls.json");
      assertThat(sink.request().header("Authorization")).isEqualTo("Basic QUMxOnNlY3JldA==");
      assertThat(form(sink))
          .isEqualTo(
              "From=+15555550100&MachineDetection=Enable&Timeout=60&To=+15555550101&Twiml=<Response><Say>Firing:"
                  + " HighCPU, CPU high on &lt;a&amp; b&gt;. 2 alerts in all.</Say></Response>");
    }
  }

  @Test
  void anSmsExpiresAfterTenMinutes() throws Exception {
    try (var sink = new Sink(QUEUED)) {
      notifier(sink, "mode: sms")
          .send(SendRequest.first(Fixtures.notification(Fixtures.resolved("a"))));

      assertThat(sink.request().target()).endsWith("/Messages.json");
      assertThat(form(sink))
          .isEqualTo(
              "Body=Resolved: HighCPU, CPU high on"
                  + " a.&From=+15555550100&To=+15555550101&ValidityPeriod=600");
    }
  }

  @ParameterizedTest
  @CsvSource({"call,Twiml=,4000", "sms,Body=,1600"})
  void longTextsAreCut(String mode, String field, int limit) throws Exception {
    try (var sink = new Sink(QUEUED)) {
      Notifier notifier =
          notifier(
              sink, "callback_url: 'https://t.example/?" + "&".repeat(141) + "', mode: " + mode);
      notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("&".repeat(9_000)))));

      String value = sink.request().body().replaceFirst(".*" + field + "([^&]*).*", "$1");
      assertThat(URLDecoder.decode(value, UTF_8)).hasSizeBetween(1_000, limit);
      assertThat(Fixtures.degradations(notifier)).contains("exceeds the limit");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "429,20429,Retryable",
    "500,20500,Retryable",
    "401,20003,Refused",
    "400,21211,Refused",
    "400,21610,Refused"
  })
  void errorsAreClassified(int status, int code, String kind) throws Exception {
    try (var sink = new Sink(Sink.json(status, "{\"code\":" + code + ",\"message\":\"No\"}"))) {
      assertThat(
              notifier(sink, "")
                  .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))))
                  .toString())
          .startsWith(kind)
          .contains("No (error " + code);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          call | ringing     | null  | Pending
          call | in-progress | null  | Pending
          call | completed   | null  | REACHED
          call | completed   | null,"answered_by":"unknown"       | REACHED
          call | completed   | null,"answered_by":"machine_start" | NOT_ANSWERED, text=a machine
          call | busy        | null  | NOT_ANSWERED, text=the call was not answered (busy)
          call | no-answer   | null  | NOT_ANSWERED
          call | failed      | null  | NOT_DELIVERED, text=the call was not connected (failed)
          sms  | sent        | null  | Pending
          sms  | delivered   | null  | REACHED
          sms  | undelivered | 30034 | NOT_DELIVERED, text=the SMS was not delivered (error 30034
          """)
  void outcomesArePolled(String mode, String status, String code, String expected)
      throws Exception {
    try (var sink =
        new Sink(Sink.json(200, "{\"status\":\"%s\",\"error_code\":%s}".formatted(status, code)))) {
      assertThat(notifier(sink, "mode: " + mode).followUp().orElseThrow().poll("X1").toString())
          .contains(expected);
      assertThat(sink.request().target())
          .endsWith((mode.equals("sms") ? "Messages" : "Calls") + "/X1.json");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "secret,https://tocsin.example,true",
    "secret,https://tocsin.example:443,true",
    "secret,https://tocsin.example:8443,true",
    "secret,http://tocsin.example,false",
    "other,https://tocsin.example,false"
  })
  void aSignatureCoversTheUrlWithOrWithoutItsPort(String token, String host, boolean valid)
      throws IOException {
    var signature =
        new TwilioSignature(
            "3x9of0ckAF7ZRtgLO+cCmYnmebw=",
            List.of(
                Map.entry("To", "+15555550100"),
                Map.entry("CallSid", "CA1"),
                Map.entry("Digits", "1")));
    assertThat(signature.matches(Secret.of(token), URI.create(host + "/api/tocsin/v1/twilio?n=7")))
        .isEqualTo(valid);
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(
            Fixtures.problems(
                new TwilioKind(),
                "{api_url: 'http://127.0.0.1:1', account_sid: a/b, mode: fax, to:" + " '0170 1'}"))
        .contains(
            "alertmanager.yml:1",
            "expected an account SID",
            "one of auth_token or auth_token_file",
            "expected call or sms",
            "missing from",
            "expected a number with its country code");
  }

  private static Alert named(String name) {
    return new Alert(
        Labels.of(Map.of("alertname", name, "instance", "db1")),
        Labels.EMPTY,
        Fixtures.NOW,
        Instant.MAX,
        Fixtures.NOW,
        "",
        false);
  }

  @Test
  void theTextLeadsWithANewAlertAndNamesWhatAReplyAcknowledges() throws Exception {
    Alert[] alerts =
        Stream.of("Acked", "Old", "A", "B", "C", "D", "E", "F")
            .map(TwilioTest::named)
            .toArray(Alert[]::new);
    var request =
        new SendRequest(
            Fixtures.notification(alerts),
            new SendContext(
                Map.of(
                    alerts[0].fingerprint(),
                    Urgency.ACKNOWLEDGED,
                    alerts[1].fingerprint(),
                    Urgency.UNANSWERED),
                false,
                0,
                0),
            List.of(),
            Map.of());
    try (var sink = new Sink(QUEUED)) {
      notifier(sink, "mode: sms").send(request);
      assertThat(form(sink))
          .startsWith(
              "Body=Firing: A. 8 alerts in all. The first is on instance db1. Also:"
                  + " B, C, D, E, F and 1 more.&");
    }
  }

  @Test
  void theTextLeadsWithTheMostSevereAlertThatNeedsTheRecipient() throws Exception {
    Alert slow = named("Slow");
    Alert down = named("Down");
    try (var sink = new Sink(QUEUED)) {
      notifier(sink, "mode: sms")
          .send(
              SendRequest.first(
                  Fixtures.notification(
                      slow.labelled(slow.labels().with("severity", "warning")),
                      down.labelled(down.labels().with("severity", "critical")))));
      assertThat(form(sink)).startsWith("Body=Firing: Down.").contains("Also: Slow.");
    }
  }

  @Test
  void aLongSummaryDoesNotPushOutTheOtherNames() throws Exception {
    try (var sink = new Sink(QUEUED)) {
      notifier(sink, "")
          .send(
              SendRequest.first(
                  Fixtures.notification(Fixtures.firing("x".repeat(900)), named("Down"))));
      assertThat(form(sink)).endsWith(" Also: Down.</Say></Response>");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "+15555550101",
        "%2B15555550101",
        "15555550101",
        "(555) 555-0101",
        "+1555555XXXX",
        "+49 170 1234567"
      })
  void errorsHideNumbers(String number) throws Exception {
    for (String body : List.of("{\"code\":21211,\"message\":\"To %s is bad\"}", "To %s is bad")) {
      try (var sink = new Sink(Sink.json(400, body.formatted(number)))) {
        assertThat(
                notifier(sink, "")
                    .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))))
                    .toString())
            .contains("400: To <number> is bad");
      }
    }
  }

  @Test
  void anApiKeyLogsInAndTheRingingTimeCanBeSet() throws Exception {
    try (var sink = new Sink(QUEUED)) {
      notifier(sink, "api_key_sid: SK1, api_key_secret: other, ring_timeout: 20s")
          .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.request().target()).contains("/Accounts/AC1/");
      assertThat(sink.request().header("Authorization")).isEqualTo("Basic U0sxOm90aGVy");
      assertThat(form(sink)).contains("&Timeout=20&");
    }
  }

  @Test
  void smsAreSpacedApartFromCalls() throws Exception {
    try (var sink = new Sink(QUEUED)) {
      FollowUp call = notifier(sink, "ring_timeout: 2m").followUp().orElseThrow();
      FollowUp sms = notifier(sink, "mode: sms").followUp().orElseThrow();
      assertThat(sms.phone()).isPresent().isNotEqualTo(call.phone());
      assertThat(sms.gap()).hasSeconds(15);
      assertThat(call.gap()).hasMinutes(2);
      assertThat(notifier(sink, "mode: sms, min_interval: 0s").followUp().flatMap(FollowUp::phone))
          .isEmpty();
    }
  }

  @Test
  void anApiKeyCannotCheckCallbacks() {
    assertThat(
            Fixtures.problems(
                new TwilioKind(),
                "{api_url: 'http://127.0.0.1:1', api_key_sid: x, ring_timeout: 1s,"
                    + " callback_url: 'https://t.example/'}"))
        .contains(
            "starts with SK", "one of api_key_secret", "needs auth_token", "expected 5s to 10m");
  }
}
