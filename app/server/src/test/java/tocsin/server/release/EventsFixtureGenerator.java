package tocsin.server.release;

import static tocsin.server.release.FixtureProcess.await;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.stream.Collectors;

/// Makes a release from 0.9.0 on store the order of events, on a member without rules or samples.
/// Run by `tools/make-data-fixture`; [ReleasedEventsTest] asserts the result.
///
/// | Subject | Story |
/// |---|---|
/// | `uptime` | Sends PagerDuty's format. `shop` is open, `blog` is resolved, and `wiki` has only a resolution |
/// | `DiskFull`, `DiskSlow` | The webhook `site` sends them together, and repeats that once |
/// | `LinkDown` | It sends this under the same `groupKey`, but never together with those |
/// | `Finished` | It reports the start and the end |
/// | `Returned` | The same, and then reports it as firing since the same start |
/// | `Abroad` | Has UTC offsets and an empty annotation. It resolves while its receiver fails |
/// | `TocsinPage` | Ana pages Ben and the schedule `database`, and nobody answers |
final class EventsFixtureGenerator {
  static final String ALERTMANAGER =
      """
      route:
        receiver: pager
        group_by: [alertname]
        group_wait: 1s
        group_interval: 2s
        routes: [{matchers: [alertname=Abroad], receiver: broken}]
      receivers:
        - {name: pager, webhook_configs: [{url: "MOCK/pager"}]}
        - {name: broken, webhook_configs: [{url: "MOCK/broken"}]}
        - {name: ben-push, webhook_configs: [{url: "MOCK/ben"}]}
        - {name: ben-call, webhook_configs: [{url: "MOCK/pager"}]}
        - {name: eve-push, webhook_configs: [{url: "MOCK/eve"}]}
        - {name: eve-call, webhook_configs: [{url: "MOCK/pager"}]}
      """;
  static final String TOCSIN =
      """
      self_scrape: {interval: 0s}
      event_senders:
        uptime: {routing_key: 0123456789abcdef0123456789abcdef}
        site: {routing_key: fedcba9876543210fedcba9876543210, labels: {team: shop}, timeout: 13h}
      on_call:
        people:
          ben: {notify: [{receiver: ben-push}, {receiver: ben-call, after: 5m}]}
          eve: {notify: [{receiver: eve-push}, {receiver: eve-call, after: 6m}]}
        schedules:
          database:
            fallback: pager
            rotations: [{people: [eve], start: '2020-01-06T09:00', length: 1w}]
      """;

  /// On the webhook's clock, its incidents begin this long before the origin.
  static final Duration STARTED = Duration.ofHours(1);

  /// Those that end do so this long before the origin.
  static final Duration ENDED = Duration.ofMinutes(1);

  /// Messages under 45 s apart would count as one.
  private static final Duration REPEAT = Duration.ofSeconds(50);

  private static final String OWN = "/api/tocsin/v1";

  private final Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final Path work;
  private final FixtureProcess member;
  private final FixtureMock mock;

  private EventsFixtureGenerator(String launcher, Path work, FixtureMock mock) {
    this.work = work;
    this.member = FixtureProcess.member(launcher, work);
    this.mock = mock;
  }

  public static void main(String[] arguments) throws Exception {
    try (var mock = new FixtureMock()) {
      mock.respond("/pager", 200, "");
      mock.respond("/ben", 200, "");
      mock.respond("/eve", 200, "");
      mock.respond("/broken", 503, "");
      new EventsFixtureGenerator(arguments[0], Path.of(arguments[1]), mock).generate();
    }
  }

  private void generate() throws Exception {
    member.write("alertmanager.yml", ALERTMANAGER.replace("MOCK", mock.url()));
    member.write("tocsin.yml", TOCSIN);
    member.start();

    report("disks", "firing", "first notification", "DiskFull", "DiskSlow");
    Instant repeatAt = Instant.now().plus(REPEAT);
    report("disks", "firing", "first notification", "LinkDown");
    sendEvents();
    resolveWhileUndelivered();
    page();
    endIncident("Finished");
    endIncident("Returned");
    report("Returned", "firing", "first notification", "Returned");
    Thread.sleep(Duration.between(Instant.now(), repeatAt));
    report("disks", "firing", "repeat interval elapsed", "DiskFull", "DiskSlow");

    await(
        "the kind of work",
        () -> Files.readString(work.resolve("data/alive")).contains("alerts-only"));
    member.backUp();
    member.kill();
    member.archive(origin);
  }

  private void sendEvents() throws Exception {
    sendEvent("trigger", "shop");
    sendEvent("trigger", "blog");
    member.awaitDelivery("uptime");
    sendEvent("resolve", "blog");
    sendEvent("resolve", "wiki");
  }

  private void sendEvent(String action, String key) throws Exception {
    member.post(
        "/v2/enqueue",
        """
        {"routing_key": "0123456789abcdef0123456789abcdef", "event_action": "%s", "dedup_key": "%s",
         "payload": {"summary": "%<s is down", "source": "probe-1", "severity": "critical"}}
        """
            .formatted(action, key));
  }

  private void endIncident(String name) throws Exception {
    report(name, "firing", "first notification", name);
    member.awaitDelivery(name);
    report(name, "resolved", "all alerts resolved", name);
    member.awaitText(FixtureProcess.history(name), "\"resolved\"");
  }

  /// Sends a message of Alertmanager's webhook.
  private void report(String group, String status, String reason, String... names)
      throws Exception {
    String alert =
        """
        {"status": "%s", "labels": {"alertname": "NAME"}, "startsAt": "%s", "endsAt": "%s"}
        """
            .formatted(
                status,
                origin.minus(STARTED),
                status.equals("resolved") ? origin.minus(ENDED) : "0001-01-01T00:00:00Z");
    member.postWithToken(
        OWN + "/events",
        "fedcba9876543210fedcba9876543210",
        """
        {"groupKey": "%s", "status": "%s", "notification_reason": "%s", "alerts": [%s]}
        """
            .formatted(
                group,
                status,
                reason,
                Arrays.stream(names)
                    .map(name -> alert.replace("NAME", name))
                    .collect(Collectors.joining(", "))));
  }

  private void resolveWhileUndelivered() throws Exception {
    postAbroad(origin.plus(Duration.ofDays(1)));
    member.awaitText(OWN + "/outbox", "Abroad");
    postAbroad(Instant.now());
  }

  private void postAbroad(Instant end) throws Exception {
    var format = DateTimeFormatter.ISO_OFFSET_DATE_TIME;
    member.post(
        "/api/v2/alerts",
        """
        [{"labels": {"alertname": "Abroad"}, "annotations": {"runbook": ""},
          "startsAt": "%s", "endsAt": "%s"}]
        """
            .formatted(
                format.format(origin.atOffset(ZoneOffset.ofHoursMinutes(5, 30))),
                format.format(end.atOffset(ZoneOffset.ofHours(-8)))));
  }

  private void page() throws Exception {
    String page = "{\"receiver\": \"%s\", \"createdBy\": \"ana\", \"note\": \"Please call\"}";
    member.post(OWN + "/pages", page.formatted("ben"));
    member.post(OWN + "/pages", page.formatted("database"));
    await("both pages", () -> mock.wasRequested("/ben") && mock.wasRequested("/eve"));
  }
}
