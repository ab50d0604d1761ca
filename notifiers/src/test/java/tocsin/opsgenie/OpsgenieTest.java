package tocsin.opsgenie;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.GroupHash;
import tocsin.integration.Json;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;

final class OpsgenieTest {
  private static Notifier notifier(String url) {
    return Fixtures.read(
        new OpsgenieKind(), Map.of(), "{api_url: '" + url + "', api_key: secret-token}");
  }

  private static Sink.Reply success() {
    return Sink.json(202, "{}");
  }

  private static final String HASH = GroupHash.of(Fixtures.notification());

  @Test
  void anAlertIsOpened() throws InterruptedException {
    try (var sink = new Sink(success())) {
      Fixtures.read(
              new OpsgenieKind(),
              Map.of("opsgenie_api_url", sink.url(), "opsgenie_api_key", "k"),
              """
              details: {job: mine}
              entity: e
              actions: a
              tags: 't1, t2,'
              note: n
              priority: P1
              responders: [{name: 'x,y', type: Teams}, {username: u, type: user}]
              """)
          .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.request().json())
          .isEqualTo(
              Json.object(
                  """
                  {"alias":"%s","message":"<opsgenie.default.message>",
                   "description":"<opsgenie.default.description>",
                   "details":{"alertname":"HighCPU","instance":"a","job":"mine","severity":"critical"},
                   "source":"<opsgenie.default.source>",
                   "responders":[{"name":"x","type":"team"},{"name":"y","type":"team"},
                   {"username":"u","type":"user"}],
                   "tags":["t1"," t2"],"note":"n","priority":"P1","entity":"e","actions":["a"]}
                  """
                      .formatted(HASH)));
    }
  }

  @Test
  void theQueryOfTheApiUrlIsKept() throws InterruptedException {
    try (var sink = new Sink(success())) {
      var notifier =
          Fixtures.read(
              new OpsgenieKind(),
              Map.of("opsgenie_api_url", sink.url() + "/og?t=1", "opsgenie_api_key", "k"),
              "{}");
      notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      notifier.send(SendRequest.first(Fixtures.notification(Fixtures.resolved("a"))));
      assertThat(sink.requests())
          .extracting(Sink.Request::target)
          .containsExactly(
              "/og/v2/alerts?t=1", "/og/v2/alerts/" + HASH + "/close?t=1&identifierType=alias");
    }
  }

  @Test
  void updateAlertsUpdatesTheAlert() throws InterruptedException {
    try (var sink = new Sink(success())) {
      Fixtures.read(
              new OpsgenieKind(),
              Map.of(),
              "{api_url: '" + sink.url() + "', api_key: k, update_alerts: true}")
          .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.requests())
          .extracting(each -> each.method() + " " + each.target())
          .containsExactly(
              "POST /v2/alerts",
              "PUT /v2/alerts/" + HASH + "/message?identifierType=alias",
              "PUT /v2/alerts/" + HASH + "/description?identifierType=alias");
      assertThat(sink.requests())
          .allMatch(each -> each.header("Authorization").equals("GenieKey k"));
    }
  }

  @Test
  void aCreatedAlertCountsAsSentIfItsUpdateIsRefused() throws InterruptedException {
    try (var sink = new Sink(success(), Sink.json(403, "{}"), Sink.json(403, "{}"))) {
      Notifier notifier =
          Fixtures.read(
              new OpsgenieKind(),
              Map.of(),
              "{api_url: '" + sink.url() + "', api_key: secret-token, update_alerts: true}");
      assertThat(notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOf(Delivered.class);
      assertThat(Fixtures.degradations(notifier)).contains("the message was not updated");
    }
  }

  @Test
  void aResolvedGroupClosesTheAlert() throws InterruptedException {
    try (var sink = new Sink(success())) {
      notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.resolved("a"))));
      assertThat(sink.request().target())
          .isEqualTo("/v2/alerts/" + HASH + "/close?identifierType=alias");
      assertThat(sink.request().json()).isEqualTo(Map.of("source", "<opsgenie.default.source>"));
    }
  }

  private static final Sink.Reply QUEUED = Sink.json(202, "{\"requestId\":\"r1\"}");
  private static final Sink.Reply NOT_PROCESSED = Sink.json(404, "{}");

  private static Sink.Reply processed(boolean success, String status) {
    return Sink.json(
        200, "{\"data\":{\"isSuccess\":%s,\"status\":\"%s\"}}".formatted(success, status));
  }

  @Test
  void aCreationWaitsUntilItHasBeenProcessed() throws InterruptedException {
    try (var sink =
        new Sink(QUEUED, NOT_PROCESSED, NOT_PROCESSED, processed(true, "Created alert"))) {
      assertThat(
              notifier(sink.url())
                  .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isEqualTo(new SendResult.Delivered(Map.of(), "status 202"));
      assertThat(sink.requests())
          .hasSize(4)
          .last()
          .extracting(Sink.Request::target)
          .isEqualTo("/v2/alerts/requests/r1");
    }
  }

  @Test
  void aCreationThatFailsInTheQueueIsReported() throws InterruptedException {
    try (var sink = new Sink(QUEUED, processed(false, "Limit reached"))) {
      assertThat(
              notifier(sink.url())
                  .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOfSatisfying(
              SendResult.Refused.class,
              refused -> assertThat(refused.cause()).endsWith("Limit reached"));
    }
  }

  @Test
  void aCloseThatOvertakesTheCreationIsRepeated() throws InterruptedException {
    Sink.Reply missing = processed(false, "Alert does not exist");
    try (var sink =
        new Sink(
            QUEUED,
            Sink.json(503, "{}"),
            QUEUED,
            missing,
            QUEUED,
            processed(true, "Closed"),
            QUEUED,
            missing)) {
      Notifier notifier = notifier(sink.url());
      var created =
          (SendResult.Delivered)
              notifier.send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      var resolved = Fixtures.notification(created.receiverData(), Fixtures.resolved("a"));
      assertThat(notifier.send(SendRequest.first(resolved)))
          .isInstanceOfSatisfying(
              SendResult.Retryable.class, later -> assertThat(later.inDoubt()).isTrue());
      assertThat(notifier.send(SendRequest.first(resolved)))
          .isInstanceOf(SendResult.Delivered.class);
      assertThat(notifier.send(SendRequest.first(Fixtures.notification(Fixtures.resolved("a")))))
          .as("someone has closed an alert whose creation was confirmed")
          .isInstanceOf(SendResult.Delivered.class);
    }
  }

  @Test
  void aKeyWithoutReadAccessStillDelivers() throws InterruptedException {
    try (var sink = new Sink(QUEUED, Sink.json(403, "{}"))) {
      assertThat(
              notifier(sink.url())
                  .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isEqualTo(new SendResult.Delivered(Map.of(), "status 202"));
    }
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(Fixtures.problems(new OpsgenieKind(), "{}"))
        .contains("no global OpsGenie API Key set either inline or in a file");
    assertThat(Fixtures.problems(new OpsgenieKind(), "{api_key: k, responders: [{type: x}]}"))
        .contains("responder has to have at least one of id, username or name");
    assertThat(
            Fixtures.problems(new OpsgenieKind(), "{api_key: k, responders: [{id: a, type: x}]}"))
        .contains("responder type x is not valid");
  }
}
