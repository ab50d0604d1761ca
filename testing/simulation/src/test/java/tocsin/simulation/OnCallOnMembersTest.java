package tocsin.simulation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.LongStream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.http.Sink;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.oncall.Heartbeats;
import tocsin.oncall.Shift;
import tocsin.pipeline.Explanation;
import tocsin.server.calendar.CalendarDownloads;
import tocsin.simulation.PhoneProviders.Accepted;
import tocsin.twilio.TwilioCallback;

/// Schedules, phones and heartbeats on three whole members, with the real integrations. The
/// property `tocsin.oncall.seeds` runs more seeds.
@ParameterizedClass
@MethodSource("seeds")
@Tag("long")
final class OnCallOnMembersTest {
  private static final String CALLBACK = "https://tocsin.example/api/tocsin/v1/twilio";
  private static final String ROUTES =
      """
      route:
        receiver: pager
        group_by: ['...']
        group_wait: 10s
        group_interval: 30s
        routes:
        - {matchers: [alertname=TocsinHeartbeatMissing], receiver: lead}
        - {matchers: [alertname=TocsinScheduleProblem], receiver: nobody}
      receivers:
      - name: pager
      - name: nobody
      - name: ana
        pushover_configs:
        - &push {api_url: 'URL/1/messages.json', token: t, user_key: ana,
                 title: '{{ .Status }} {{ .CommonLabels.alertname }}'}
      - {name: ben, pushover_configs: [{<<: *push, user_key: ben}]}
      - {name: lead, pushover_configs: [{<<: *push, user_key: lead, acknowledge: true}]}
      - name: call
        twilio_configs:
        - &phone {api_url: 'URL', account_sid: AC1, auth_token: secret, from: '+15555550100',
                  to: '+15555550101', callback_url: 'CALLBACK', text: '{{ len .Alerts }} alerts'}
      - {name: sms, twilio_configs: [{<<: *phone, mode: sms}]}
      """;
  private static final String SETTINGS =
      """
      on_call:
        people:
          ana: {notify: [%s]}
          ben: {notify: [{receiver: ben}]}
        schedules:
          db: {location: Europe/Berlin, fallback: lead, %s}
        heartbeats: {%s}
      outbox:
        receivers:
          pager: {escalations: [{schedule: db, after: 0s}, %s]}
      """;

  private final SplittableRandom random;
  private final SimCluster cluster;
  private final PhoneProviders providers;
  private final Map<String, Network> networks = new HashMap<>();

  private String anasSteps = "{receiver: ana}";
  private String shifts = rotation("2025-12-29T09:00");
  private String heartbeats = "";
  private String laterSteps = "";

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Long.getLong("tocsin.oncall.seeds", 1));
  }

  OnCallOnMembersTest(long seed) {
    random = new SplittableRandom(seed);
    cluster = new SimCluster(random.split(), 3);
    providers = new PhoneProviders(cluster.time::now);
    cluster.setup.calendars = new CalendarDownloads(network("calendar"));
  }

  private Network network(String userAgent) {
    return networks.computeIfAbsent(
        userAgent,
        _ ->
            new Network(
                new Network.Rules(
                    Destinations.DEFAULT,
                    Network.Limits.DEFAULT,
                    userAgent,
                    Map.of(),
                    InstantSource.fixed(Instant.EPOCH))));
  }

  @AfterEach
  void stop() {
    cluster.close();
    networks.values().forEach(Network::close);
    providers.close();
  }

  private static String rotation(String start) {
    return "rotations: [{people: [ana, ben], start: '%s', length: 1w}]".formatted(start);
  }

  private void start(String name) {
    cluster.setup.configuration =
        SimSetup.configuration(
            ROUTES.replace("URL", providers.url()).replace("CALLBACK", CALLBACK),
            SETTINGS.formatted(anasSteps, shifts, heartbeats, laterSteps),
            "groups: []",
            network(name));
    cluster.start(name);
  }

  private void startAll() {
    cluster.names().forEach(this::start);
    pass(30);
  }

  private void pass(int seconds) {
    cluster.time.advance(Duration.ofSeconds(seconds));
  }

  private void passUntil(Instant time) {
    cluster.time.advance(Duration.between(cluster.time.now(), time));
  }

  private SimMember any() {
    return cluster.balance(random).orElseThrow();
  }

  private <T> T ask(SimMember member, Function<SimMember, T> question) {
    var answer = CompletableFuture.supplyAsync(() -> question.apply(member), member.loop());
    cluster.time.settle();
    return answer.resultNow();
  }

  private Instant fire(String name) {
    var _ =
        any()
            .post(now ->
                new Alert(
                    Labels.of("alertname", name),
                    Labels.EMPTY,
                    now,
                    now.plus(Duration.ofDays(1)),
                    now,
                    "",
                    false));
    return cluster.time.now().plusSeconds(10);
  }

  private List<String> sent() {
    return providers.accepted.stream().map(Accepted::what).toList();
  }

  private void assertSentAt(int index, Instant due, int toleratedSeconds) {
    assertThat(providers.accepted.get(index).at())
        .isBetween(due, due.plusSeconds(toleratedSeconds));
  }

  @ParameterizedTest
  @CsvSource({
    "2027-03-22T09:00, 2027-03-29T07:00:00Z",
    "2027-10-25T09:00, 2027-11-01T08:00:00Z",
    // The handoff's local time is skipped, and repeated.
    "2027-03-21T02:30, 2027-03-28T01:30:00Z",
    "2027-10-24T02:30, 2027-10-31T00:30:00Z"
  })
  void aHandoffKeepsItsLocalTimeWhenTheClocksChange(String start, Instant handoff) {
    shifts = rotation(start);
    passUntil(handoff.minusSeconds(60));
    startAll();
    fire("Down");
    pass(60);

    assertThat(sent()).containsExactly("push ana", "push ben");
    assertSentAt(1, handoff, 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 1})
  void aHandoffPagesEachPersonOnceThoughTheSenderIsKilled(int secondsBefore) {
    anasSteps = "{receiver: ana}, {receiver: call, after: 90s}";
    laterSteps = "{receiver: lead, after: 2m}";
    var handoff = Instant.parse("2026-01-05T08:00:00Z");
    passUntil(handoff.minusSeconds(90));
    startAll();
    Instant flush = fire("Down");
    passUntil(handoff.minusSeconds(secondsBefore));
    String sender = providers.accepted.getFirst().member();
    cluster.crash(sender);
    pass(60);
    start(sender);
    pass(120);

    assertThat(sent()).containsExactly("push ana", "push ben", "push lead");
    assertSentAt(1, handoff, 16);
    assertSentAt(2, flush.plusSeconds(120), 1);
  }

  @Test
  void aKeyAtAnotherMemberStopsEveryStepAndTheAlarm() throws GeneralSecurityException {
    anasSteps = "{receiver: ana}, {receiver: call, after: 1m, every: 1m}";
    laterSteps = "{schedule: db, next: true, after: 2m}, {receiver: lead, after: 3m}";
    startAll();
    fire("Down");
    pass(75);
    Accepted call = providers.accepted.getLast();
    cluster.outOfService.add(call.member());

    assertThat(pressOne(any(), call.id())).contains("Acknowledged.");
    pass(10);
    assertThat(providers.cancelled).containsExactly(providers.accepted.getFirst().id());
    pass(200);
    assertThat(sent()).containsExactly("push ana", "call");
    for (SimMember member : cluster.live().values()) {
      assertThat(ask(member, each -> each.pipeline().acks().all()).values())
          .extracting(ack -> ack.by())
          .containsExactly("ana");
    }
  }

  private String pressOne(SimMember member, String call) throws GeneralSecurityException {
    Mac mac = Mac.getInstance("HmacSHA1");
    mac.init(new SecretKeySpec("secret".getBytes(UTF_8), "HmacSHA1"));
    byte[] signature = mac.doFinal((CALLBACK + "CallSid" + call + "Digits1").getBytes(UTF_8));
    TwilioCallback callback =
        TwilioCallback.verify(
                member.pipeline().config().receivers(),
                Base64.getEncoder().encodeToString(signature),
                "CallSid=" + call + "&Digits=1")
            .orElseThrow();
    TwilioCallback.Acknowledger acknowledger =
        (places, key, comment) -> {
          var result =
              CompletableFuture.completedFuture(member.pipeline())
                  .thenComposeAsync(
                      pipeline -> pipeline.replies().acknowledge(places, key, comment),
                      member.loop());
          member.environment().await(result, Duration.ofSeconds(1));
          return result.resultNow();
        };
    var response = member.call(() -> callback.apply(acknowledger));
    pass(1);
    return response.resultNow();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void anSmsThatFailsLaterStartsTheNextStep(boolean senderIsKilled) {
    anasSteps = "{receiver: sms}, {receiver: call, after: 10m}";
    startAll();
    Instant flush = fire("Down");
    pass(15);
    if (senderIsKilled) {
      cluster.crash(providers.accepted.getFirst().member());
    }
    pass(60);

    assertThat(sent()).containsExactly("sms", "call");
    assertSentAt(1, flush.plus(PhoneProviders.OUTCOME_DELAY), 6);
  }

  @Test
  void fiveHundredGroupsCauseOneCallAMinute() {
    anasSteps = "{receiver: call}";
    startAll();
    for (int i = 0; i < 500; i++) {
      fire("Down" + i);
      cluster.time.advance(Duration.ofMillis(random.nextLong(300)));
    }
    pass(150);

    List<Accepted> calls = providers.accepted;
    assertThat(calls).hasSize(3);
    for (int i = 1; i < calls.size(); i++) {
      assertSentAt(i, calls.get(i - 1).at().plusSeconds(59), 7);
    }
    assertThat(
            calls.stream()
                .map(call -> call.text().replaceFirst(".*?(\\d+) alerts.*", "$1"))
                .mapToInt(Integer::parseInt)
                .sum())
        .isEqualTo(500);
  }

  @Test
  void aFailingCalendarChangesNoShift() {
    String event =
        """
        BEGIN:VEVENT
        UID:1
        DTSTART:20251231T080000Z
        DTEND:20260107T080000Z
        SUMMARY:Ben
        END:VEVENT
        """;
    String calendar = "BEGIN:VCALENDAR\nVERSION:2.0\n%sEND:VCALENDAR\n";
    providers.calendar = Sink.text(200, calendar.formatted(event));
    shifts = "calendar: {url: '%s/calendar', refresh: 1m}".formatted(providers.url());
    startAll();
    List<Shift> before = shifts(any());
    assertThat(before).extracting(Shift::person).containsExactly("ben");

    for (Sink.Reply failure :
        List.of(
            Sink.text(503, ""),
            Sink.text(200, "<html>Log in</html>"),
            Sink.text(200, calendar.formatted("")),
            Sink.text(200, calendar.formatted(event).substring(0, 90)))) {
      int fetches = providers.fetches();
      providers.calendar = failure;
      pass(70);
      assertThat(providers.fetches() - fetches).isBetween(1, 2);
      cluster.live().values().forEach(each -> assertThat(shifts(each)).isEqualTo(before));
    }
    assertThat(
            cluster.live().values().stream()
                .mapToDouble(each -> each.counter("tocsin_schedule_calendar_fetches"))
                .sum())
        .isEqualTo(providers.fetches());
    cluster.loseDisk(any().name());
    cluster.names().forEach(cluster::crash);
    startAll();
    fire("Down");
    pass(15);

    cluster.live().values().forEach(each -> assertThat(shifts(each)).isEqualTo(before));
    assertThat(sent()).containsExactly("push ben");
  }

  private static List<Shift> shifts(SimMember member) {
    return member
        .pipeline()
        .onCallHost()
        .rosters()
        .get("db")
        .orElseThrow()
        .shifts(Instant.parse("2025-12-01T00:00:00Z"), Instant.parse("2026-02-01T00:00:00Z"));
  }

  @Test
  void anEmptySchedulePagesTheFallback() {
    shifts = rotation("2026-06-01T09:00");
    startAll();
    Instant flush = fire("Down");
    pass(90);

    assertThat(sent()).containsExactly("push lead");
    assertSentAt(0, flush, 1);
    Fingerprint alert = Labels.of("alertname", "Down").fingerprint();
    Explanation explanation =
        ask(any(), member -> member.pipeline().explain(alert, List.of())).orElseThrow();
    assertThat(explanation.reason().code()).isEqualTo("nobody-on-call");
    assertThat(explanation.verdict())
        .startsWith("Sent to lead")
        .contains("nobody is on call for db");
  }

  @Test
  void pingsSpreadOverTheMembersNeverFireAndAMissedOneFiresOnce() {
    heartbeats = "backup: {timeout: 1m}";
    startAll();
    for (int i = 0; i < 6; i++) {
      ping(any());
      pass(1);
      String restarted = any().name();
      if (i % 2 == 1) {
        cluster.crash(restarted);
      }
      pass(28);
      start(restarted);
      pass(29);
    }
    assertThat(sent()).isEmpty();

    pass(150);
    ping(any());
    pass(55);
    assertThat(providers.accepted)
        .extracting(Accepted::text)
        .containsExactly("firing TocsinHeartbeatMissing", "resolved TocsinHeartbeatMissing");
  }

  private void ping(SimMember member) {
    Heartbeats all = member.member().onCall().heartbeats();
    ask(member, _ -> all.ping(all.get("backup").orElseThrow()));
  }
}
