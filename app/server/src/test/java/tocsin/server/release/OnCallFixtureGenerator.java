package tocsin.server.release;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;

/// Kills a release from 0.4.0 on in the middle of its escalations. Run by
/// `tools/make-data-fixture`; [ReleasedOnCallTest] asserts what is sent here.
///
/// | Alert | When the member is killed | In minutes from the origin |
/// |---|---|---|
/// | `Database` | Ben, who covers for Ana, and the deputy have it | the lead is due at 5, and Ana at 8 |
/// | `Network` | Cy's phone rings, and the calendar is down | the calendar has Dee from 10 |
/// | `Phones`, `Cancelled` | their receipts have every outcome | |
/// | `OfTenant` | notified, in a group of its tenant | |
final class OnCallFixtureGenerator {
  static final String ALERTMANAGER =
      """
      route:
        receiver: pager
        group_by: [alertname, heartbeat]
        group_wait: 0s
        group_interval: 10s
        routes:
          - {matchers: [alertname=Database], receiver: database}
          - {matchers: [alertname=Network], receiver: network}
          - {matchers: [alertname=Phones], receiver: phones}
          - {matchers: [alertname=Cancelled], receiver: alarm}
      receivers:
        - {name: database}
        - {name: network}
        - {name: pager, webhook_configs: &hook [{url: "MOCK/pager"}]}
        - {name: ana, webhook_configs: *hook}
        - {name: ben, webhook_configs: *hook}
        - {name: cy, webhook_configs: *hook}
        - {name: dee, webhook_configs: *hook}
        - {name: deputy, webhook_configs: *hook}
        - {name: lead, webhook_configs: *hook}
        - name: cy-call
          twilio_configs:
            - &call {api_url: "MOCK", account_sid: ACringing, auth_token: mock,
                     from: '+15555550100', to: '+15555550101', callback_url: "MOCK/callback"}
        - name: phones
          twilio_configs:
            - {<<: *call, account_sid: ACcompleted}
            - {<<: *call, account_sid: ACbusy}
            - {<<: *call, account_sid: ACundelivered, mode: sms}
          pushover_configs:
            - {api_url: "MOCK/refused", user_key: mock, token: mock, acknowledge: true}
            - {api_url: "MOCK/answered", user_key: mock, token: mock, acknowledge: true}
        - name: alarm
          pushover_configs: [{api_url: "MOCK/cancelled", user_key: mock, token: mock}]
      """;

  static final String TOCSIN =
      """
      on_call:
        people:
          ana: {notify: [{receiver: ana}]}
          ben: {notify: [{receiver: ben}]}
          cy: {notify: [{receiver: cy-call}, {receiver: cy, after: 1h}]}
          dee: {aliases: [dee@example.org], notify: [{receiver: dee}]}
        schedules:
          database:
            fallback: pager
            rotations: [{people: [ana], start: '2020-01-06T09:00', length: 1w}]
          network:
            fallback: pager
            calendar: {url: "MOCK/network.ics", refresh: 10s}
            notices: {changes: true, problems: false}
          storage:
            fallback: pager
            calendar: {url: "MOCK/storage.ics"}
            notices: {problems: false}
        heartbeats:
          pinged: {timeout: 7m}
          waiting: {timeout: 9m}
          missing: {timeout: 15s}
      outbox:
        receivers:
          database:
            escalations:
              - {schedule: database, after: 0s}
              - {receiver: deputy, after: 5s}
              - {receiver: lead, after: 5m}
          network:
            escalations: [{schedule: network, after: 0s}]
      """;

  static final String TENANT_ON_CALL =
      """
      on_call:
        people: {eve: {notify: [{receiver: chat}]}}
        schedules:
          vault:
            fallback: chat
            rotations: [{people: [eve], start: '2020-01-06T09:00', length: 1w}]
      """;

  private static final String SERVER = "self_scrape: {interval: 0s}\nscopes: {label: namespace}\n";
  private static final String SCHEDULES = "/api/tocsin/v1/schedules";
  private static final String OVERRIDES = SCHEDULES + "/database/overrides";

  private final Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final FixtureProcess member;
  private final FixtureMock mock;

  private OnCallFixtureGenerator(FixtureProcess member, FixtureMock mock) {
    this.member = member;
    this.mock = mock;
  }

  public static void main(String[] arguments) throws Exception {
    try (var mock = new FixtureMock()) {
      var member = FixtureProcess.member(arguments[0], Path.of(arguments[1]));
      member.write("alertmanager.yml", ALERTMANAGER.replace("MOCK", mock.url()));
      member.write("tocsin.yml", SERVER);
      member.start("--web.enable-config-api");
      new OnCallFixtureGenerator(member, mock).generate();
    }
  }

  private void generate() throws Exception {
    mock.respond("/pager", 200, "");
    mock.respond("/network.ics", 200, calendar());
    mock.respond("/storage.ics", 200, calendar());
    member.write("tocsin.yml", SERVER + TOCSIN.replace("MOCK", mock.url()));
    member.post("/-/reload", "");
    override("\"add\": \"ben\", \"remove\": \"ana\"");
    member.delete(OVERRIDES + "/" + override("\"add\": \"dee\""));
    member.awaitText(SCHEDULES + "/network/shifts", "\"cy\"");
    mock.respond("/network.ics", 503, "");
    writeTenants();

    member.alert("alertname", "Database");
    writeReceipts();
    member.post("/api/tocsin/v1/heartbeats/pinged/ping", "");
    member.awaitText(FixtureProcess.history("Database"), "deputy/webhook");
    member.awaitDelivery("TocsinHeartbeatMissing");
    // No route shows the failed fetches, or that the schedules have been announced.
    Thread.sleep(Duration.ofSeconds(16));
    member.backUp();
    member.kill();
    member.archive(origin);
  }

  /// A person in a title, one among the attendees, and an event that is skipped.
  private String calendar() {
    return "BEGIN:VCALENDAR\nVERSION:2.0\n"
        + event(-60, 10, "SUMMARY:cy")
        + event(10, 120, "SUMMARY:Zürich\nATTENDEE:mailto:dee@example.org")
        + event(120, 180, "SUMMARY:ana\nEXRULE:FREQ=DAILY")
        + "END:VCALENDAR\n";
  }

  private String event(int fromMinute, int untilMinute, String fields) {
    return "BEGIN:VEVENT\nUID:%d\nDTSTART:%s\nDTEND:%s\n%s\nEND:VEVENT\n"
        .formatted(fromMinute, calendarTime(fromMinute), calendarTime(untilMinute), fields);
  }

  private String calendarTime(int minute) {
    return origin.plus(Duration.ofMinutes(minute)).toString().replaceAll("[-:]", "");
  }

  /// Returns the ID of a new override.
  private String override(String people) throws Exception {
    String json =
        "{%s, \"endsAt\": \"%s\", \"createdBy\": \"ana\", \"comment\": \"in Zürich\"}"
            .formatted(people, origin.plus(Duration.ofMinutes(8)));
    return new ObjectMapper().readTree(member.post(OVERRIDES, json)).path("id").asText();
  }

  /// One tenant stores a schedule, and another uses the server's routes.
  private void writeTenants() throws Exception {
    member.upload(
        "/mimir/api/v1/alerts",
        "bank",
        "alertmanager_config: '{route: {receiver: chat}, receivers: [{name: chat}]}'");
    member.upload("PUT", "/api/tocsin/v1/config/on-call", "bank", TENANT_ON_CALL);
    member.alert("alertname", "OfTenant", "namespace", "shop");
    member.awaitDelivery("OfTenant");
  }

  private void writeReceipts() throws Exception {
    for (String status : List.of("ringing", "completed", "busy", "undelivered")) {
      String path =
          "/2010-04-01/Accounts/AC%s/%s"
              .formatted(status, status.equals("undelivered") ? "Messages" : "Calls");
      mock.respond(path + ".json", 201, "{\"sid\": \"%s\"}".formatted(status));
      mock.respond(path + "/" + status + ".json", 200, "{\"status\": \"%s\"}".formatted(status));
    }
    for (String id : List.of("refused", "answered", "cancelled")) {
      mock.respond("/" + id + "/1/messages.json", 200, "{\"receipt\": \"%s\"}".formatted(id));
    }
    mock.respond("/refused/1/receipts/refused.json", 400, "{}");
    mock.respond("/cancelled/1/receipts/cancelled/cancel.json", 200, "{}");
    for (String name : List.of("Network", "Phones", "Cancelled")) {
      member.alert("alertname", name);
      member.awaitDelivery(name);
    }
    member.silence("Cancelled");
    for (String outcome :
        List.of("reached", "not-answered", "not-delivered", "unknown", "cancelled")) {
      awaitOutcome(outcome);
    }
    // It comes last, because it would cancel the alert's other alarm.
    mock.respond("/answered/1/receipts/answered.json", 200, "{\"acknowledged\": 1}");
    awaitOutcome("acknowledged");
  }

  private void awaitOutcome(String outcome) throws Exception {
    member.awaitText(
        "/metrics", "tocsin_notification_outcomes_total{outcome=\"%s\"} 1".formatted(outcome));
  }
}
