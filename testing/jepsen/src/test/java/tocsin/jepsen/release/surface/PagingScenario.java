package tocsin.jepsen.release.surface;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tocsin.jepsen.process.Waiting;

/// Pages the person on call, acknowledges by phone, and lists what the providers and calendars get.
/// A member follows up a page only every five seconds, so other work runs between these steps.
final class PagingScenario {
  private static final String CALLBACK = "/api/tocsin/v1/twilio";
  private static final String ACCOUNT = "/2010-04-01/Accounts/AC1/";
  private static final String SMS = "twilio/full" + ACCOUNT + "Messages.json";
  private static final List<String> SENDS_RESOLVED =
      List.of(SMS, "msteams", "msteamsv2", "webhook");
  private static final String ALERT =
      """
      [{"labels": {"alertname": "Paged"}, "startsAt": "%s", "endsAt": "%s",
        "annotations": {"summary": "a <&> é", "runbook_url": "http://runbook.example/a"}}]
      """;

  private final ObservedMember member;
  private final MockServices mocks;
  private final PayloadSurface payloads;

  /// Within the minute that [HttpScenario] replays, so that its report counts a person.
  private final Instant start = Instant.now().minusSeconds(30);

  PagingScenario(ObservedMember member, MockServices mocks, PayloadSurface payloads) {
    this.member = member;
    this.mocks = mocks;
    this.payloads = payloads;
  }

  void fire() {
    member.json("POST /api/v2/alerts", ALERT.formatted(start, start.plus(Duration.ofHours(1))));
    member.json("POST /api/v2/alerts", "[{\"labels\": {\"alertname\": \"Unreachable\"}}]");
  }

  void acknowledgeAndResolve() throws GeneralSecurityException {
    SENDS_RESOLVED.forEach(path -> list("firing", path, 0));
    for (String path :
        List.of(
            "twilio/plain" + ACCOUNT + "Calls.json",
            "twilio/plain" + ACCOUNT + "Messages.json",
            "twilio/full" + ACCOUNT + "Calls.json",
            "twilio/full" + ACCOUNT + "Calls/ID1.json",
            "twilio/full" + ACCOUNT + "Messages/ID1.json",
            "twilio/key" + ACCOUNT + "Calls.json",
            "twilio/key" + ACCOUNT + "Calls/ID1.json",
            "pushover/1/messages.json",
            "pushover/1/receipts/ID1.json")) {
      list("firing", path, 0);
    }
    String code =
        URLDecoder.decode(await(SMS, 0).body(), UTF_8).replaceFirst("(?s).*ack (\\d+).*", "$1");
    callback("wrong key", Map.of("CallSid", "ID1", "Digits", "2"));
    callback("key", Map.of("CallSid", "ID1", "Digits", "1"));
    callback("reply", Map.of("From", "+15555550102", "Body", "ack " + code));
    member.json("POST /api/v2/alerts", ALERT.formatted(start, Instant.now()));
    SENDS_RESOLVED.forEach(path -> list("resolved", path, 1));
  }

  void finish() {
    list("acknowledged", "pushover/1/receipts/ID1/cancel.json", 0);
    list("fetch", "calendar.ics", 0);
    list("fetch", "calendar.ics/identified", 0);
    for (String line :
        member.read("/api/tocsin/v1/schedules/primary/calendar.ics?person=ana").lines().toList()) {
      payloads.text(
          "exported calendar",
          "line",
          line.replaceFirst("^UID:.*", "UID:*").replaceAll("\\d{8}T\\d{6}", "*"));
    }
    builtInAlert("TocsinHeartbeatMissing");
    builtInAlert("TocsinScheduleProblem");
  }

  /// Call it before the metrics are read: some have a sample only while these alerts fire.
  void awaitFailures() {
    builtInAlert("TocsinPagingFailed", "receiver=unreachable");
    builtInAlert("TocsinSourceSilent", "site=gone");
  }

  private void builtInAlert(String name, String... matchers) {
    var path = new StringJoiner("&filter=").add("/api/v2/alerts?filter=alertname=" + name);
    List.of(matchers).forEach(path::add);
    payloads.alert(name, member.await(path.toString(), name).get(0));
  }

  /// Posts a form as Twilio would, and lists the TwiML of the response.
  private void callback(String name, Map<String, String> fields) throws GeneralSecurityException {
    var signed = new StringBuilder("http://tocsin.example" + CALLBACK);
    var form = new StringJoiner("&");
    new TreeMap<>(fields)
        .forEach((key, value) -> {
          signed.append(key).append(value);
          form.add(key + "=" + URLEncoder.encode(value, UTF_8));
        });
    Mac mac = Mac.getInstance("HmacSHA1");
    mac.init(new SecretKeySpec("token".getBytes(UTF_8), mac.getAlgorithm()));
    String signature =
        Base64.getEncoder().encodeToString(mac.doFinal(signed.toString().getBytes(UTF_8)));
    payloads.text(
        "response to Twilio",
        name,
        member.form("POST " + CALLBACK, form.toString(), "X-Twilio-Signature", signature));
  }

  private void list(String stage, String path, int index) {
    payloads.request(stage, await(path, index));
  }

  private MockServices.Request await(String path, int index) {
    Waiting.until(
        "request " + (index + 1) + " to " + path,
        Duration.ofMinutes(1),
        () -> requests(path).size() > index);
    return requests(path).get(index);
  }

  private List<MockServices.Request> requests(String path) {
    return mocks.requests.stream()
        .filter(request -> request.url().getPath().equals("/paging/" + path))
        .toList();
  }
}
