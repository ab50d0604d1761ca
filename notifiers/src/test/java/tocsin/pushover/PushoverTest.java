package tocsin.pushover;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.SendContext;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Ticket;
import tocsin.receipt.Urgency;
import tocsin.testkit.Await;

final class PushoverTest {
  private static Notifier notifier(String url) {
    return Fixtures.read(
        new PushoverKind(URI.create(url + "/1/messages.json")),
        Map.of(),
        "{user_key: u, token: secret-token, priority: '1', title: 'a b', html: true, ttl:"
            + " 90s}");
  }

  @Test
  void allParametersAreInTheQuery() throws InterruptedException {
    try (var sink = new Sink(Sink.text(200, ""))) {
      notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.request().target())
          .isEqualTo(
              "/1/messages.json?device=&expire=3600&html=1"
                  + "&message=html%3A%3Cpushover.default.message%3E&priority=1"
                  + "&retry=60&sound=&title=a+b&token=secret-token&ttl=90"
                  + "&url=%3Cpushover.default.url%3E&url_title=&user=u");
      assertThat(sink.request().body()).isEmpty();
      assertThat(sink.request().header("Content-Type")).isEqualTo("text/plain");
    }
  }

  private static Notifier at(Sink sink, String token) {
    return Fixtures.read(
        new PushoverKind(),
        Map.of(),
        "{api_url: '%s', user_key: u, token: '%s', priority: '2'}".formatted(sink.url(), token));
  }

  private static FollowUp.Alarm alarm(Sink sink) {
    return (FollowUp.Alarm) at(sink, "secret-token").followUp().orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({
    "'', true, false",
    "'acknowledge: true', true, true",
    "'acknowledge: false', false, false"
  })
  void theAppAcknowledgesForAPersonByDefault(String setting, boolean personal, boolean other) {
    var alarm =
        (FollowUp.Alarm)
            Fixtures.read(new PushoverKind(), Map.of(), "user_key: u\ntoken: t\n" + setting)
                .followUp()
                .orElseThrow();
    assertThat(alarm.acknowledges(true)).isEqualTo(personal);
    assertThat(alarm.acknowledges(false)).isEqualTo(other);
  }

  @ParameterizedTest
  @CsvSource({"secret-token,true", "{{ team }},false"})
  void theReceiptIsKeptUnlessTheTokenIsATemplate(String token, boolean kept)
      throws InterruptedException {
    try (var sink = new Sink(Sink.json(200, "{\"status\":1,\"receipt\":\"r1\"}"))) {
      var accepted = new SendResult.Delivered(Map.of(), "status 200");
      assertThat(
              at(sink, token).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isEqualTo(kept ? accepted.withTicket(new Ticket("r1", "")) : accepted);
      assertThat(sink.request().target()).startsWith("/1/messages.json?");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "200,0,0,Pending",
    "200,1,0,ACKNOWLEDGED",
    "200,1,1,ACKNOWLEDGED",
    "200,0,1,NOT_ANSWERED",
    "404,0,0,UNKNOWN",
    "503,0,0,Failed"
  })
  void aReceiptIsPolled(int status, int acknowledged, int expired, String expected)
      throws InterruptedException {
    try (var sink =
        new Sink(
            Sink.json(
                status, "{\"acknowledged\":%d,\"expired\":%d}".formatted(acknowledged, expired)))) {
      assertThat(alarm(sink).poll("r1").toString()).contains(expected);
      assertThat(sink.request().target()).isEqualTo("/1/receipts/r1.json?token=secret-token");
    }
  }

  @Test
  void aFailedPollDoesNotShowTheToken() throws InterruptedException {
    for (Sink.Reply reply : List.of(Sink.echo(500), Sink.reset())) {
      try (var sink = new Sink(reply)) {
        assertThat(alarm(sink).poll("r1").toString())
            .startsWith("Failed")
            .doesNotContain("secret-token");
      }
    }
  }

  @Test
  void aQuotaThatIsUsedUpIsARefusal() throws InterruptedException {
    try (var sink = new Sink(Sink.json(429, "{\"status\":0,\"errors\":[\"limit\"]}"))) {
      Notifier notifier = at(sink, "t");
      for (int second = 0; second < 5; second++) {
        assertThat(send(notifier, second)).isInstanceOf(SendResult.Refused.class);
      }
      assertThat(sink.requests()).hasSize(3);
    }
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(
            Fixtures.problems(
                new PushoverKind(),
                "{user_key: x, token: '{{ team }}', acknowledge: true, api_url:" + " nowhere}"))
        .contains("needs a token that is not a template", "api_url");
    assertThat(Fixtures.problems(new PushoverKind(), "{token: x}"))
        .contains("one of user_key or user_key_file must be configured");
    assertThat(Fixtures.problems(new PushoverKind(), "{user_key: x}"))
        .contains("one of token or token_file must be configured");
    assertThat(
            Fixtures.problems(
                new PushoverKind(), "{user_key: x, token: y, html: true, monospace: true}"))
        .contains("at most one of monospace & html must be configured");
  }

  private static SendResult send(Notifier notifier, int second) throws InterruptedException {
    return notifier.send(
        SendRequest.first(
            new Notification(
                "g",
                "r",
                Labels.EMPTY,
                Labels.EMPTY,
                List.of(Fixtures.firing("a")),
                "",
                Fixtures.NOW.plusSeconds(second),
                Map.of(),
                "k")));
  }

  @ParameterizedTest
  @CsvSource({"NEW,,2", "UNANSWERED,,2", "REASSIGNED,,0", "ACKNOWLEDGED,,0", "ACKNOWLEDGED,1,1"})
  void byDefaultOnlyAnAlertThatNeedsTheRecipientRings(
      Urgency urgency, String configured, int priority) throws Exception {
    try (var sink = new Sink(Sink.json(200, "{}"))) {
      var alert = Fixtures.firing("a");
      var notifier =
          Fixtures.read(
              new PushoverKind(),
              Fixtures.withTemplates(),
              "{api_url: '%s', user_key: u, token: t, %s}"
                  .formatted(sink.url(), configured == null ? "" : "priority: " + configured));
      var context = new SendContext(Map.of(alert.fingerprint(), urgency), false, 0, 0);
      var about = Fixtures.notification(alert, Fixtures.resolved("b"));
      notifier.send(new SendRequest(about, context, List.of(), Map.of()));
      assertThat(sink.request().target()).contains("&priority=" + priority + "&");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "TocsinHandoff,,0",
    "TocsinHandoff,2,0",
    "TocsinHandoff,-1,-1",
    "TocsinOnCallChanged,,0",
    "TocsinOnCallChanged,2,2",
    "TocsinSilenceExpiring,,0",
    "TocsinPage,,2"
  })
  void aMessageThatAsksForNoAnswerDoesNotRing(String name, String configured, int priority)
      throws Exception {
    try (var sink = new Sink(Sink.json(200, "{}"))) {
      var notifier =
          Fixtures.read(
              new PushoverKind(),
              Fixtures.withTemplates(),
              "{api_url: '%s', user_key: u, token: t, %s}"
                  .formatted(sink.url(), configured == null ? "" : "priority: " + configured));
      var about =
          new Notification(
              "{}/{alertname=\"%s\",tocsin_receiver=\"ana\"}:{}".formatted(name),
              "ana",
              Labels.EMPTY,
              Labels.EMPTY,
              List.of(Fixtures.firing("a").labelled(Labels.of("alertname", name))),
              "",
              Fixtures.NOW,
              Map.of(),
              "k");
      notifier.send(new SendRequest(about, SendContext.FIRST, List.of(), Map.of()));
      assertThat(sink.request().target()).contains("&priority=" + priority + "&");
    }
  }

  @Test
  void aUserWithoutDevicesIsNotReached() throws InterruptedException {
    try (var sink =
        new Sink(
            Sink.json(
                200,
                "{\"status\":1,\"receipt\":\"r1\",\"info\":\"no active devices to"
                    + " send to\"}"))) {
      assertThat(send(at(sink, "t"), 0))
          .isInstanceOf(SendResult.Refused.class)
          .asString()
          .contains("no active devices");
    }
  }

  @Test
  void aRetryWaitsFiveSeconds() throws InterruptedException {
    for (Sink.Reply reply : List.of(Sink.text(500, ""), Sink.reset())) {
      try (var sink = new Sink(reply)) {
        assertThat(((SendResult.Retryable) send(at(sink, "t"), 0)).pause()).hasSeconds(5);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"user,4", "token,4", "device,4", "html,70", "message,70"})
  void aRefusedRecipientIsTriedOnceAMinute(String invalid, int requests)
      throws InterruptedException {
    try (var sink = new Sink(Sink.json(400, "{\"" + invalid + "\":\"invalid\"}"))) {
      Notifier notifier = at(sink, "t");
      for (int second = 0; second < 70; second++) {
        assertThat(send(notifier, second)).isInstanceOf(SendResult.Refused.class);
      }
      assertThat(sink.requests()).hasSize(requests);
    }
  }

  @Test
  void allReceiversShareTwoRequests() throws InterruptedException {
    var respond = new CompletableFuture<Sink.Reply>();
    try (var sink = new Sink((socket, all) -> respond.join().to(socket, all))) {
      var senders = new ArrayList<Thread>();
      for (int i = 0; i < 6; i++) {
        Notifier notifier = at(sink, "t" + i);
        senders.add(Thread.ofPlatform().start(new FutureTask<>(() -> send(notifier, 0))));
      }
      try {
        Await.until(
            "two requests are made and four wait",
            () ->
                sink.requests().size() == 2
                    && senders.stream()
                            .filter(sender ->
                                Arrays.toString(sender.getStackTrace()).contains("Semaphore"))
                            .count()
                        == 4);
      } finally {
        respond.complete(Sink.json(200, "{}"));
      }
      for (Thread sender : senders) {
        sender.join();
      }
      assertThat(sink.requests()).hasSize(6);
    }
  }
}
