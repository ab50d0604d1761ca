package tocsin.layout;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.integration.Fixtures.NOW;
import static tocsin.integration.Fixtures.notification;
import static tocsin.layout.ExampleAlerts.crashing;
import static tocsin.layout.ExampleAlerts.firing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.alert.AlarmText;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.SendContext;
import tocsin.notify.SendRequest;
import tocsin.receipt.Urgency;

final class ComposerTest {
  private static final Room ROOMY = Room.ofChat(_ -> true);

  private static Message compose(SendContext context, Notification about, Room room)
      throws InterruptedException {
    return new Composer(new SendRequest(about, context, List.of(), Map.of()), "http://t", room)
        .compose(alerts -> Map.of(alerts.getFirst().fingerprint(), ExampleAlerts.TREND));
  }

  private static Message compose(SendContext context, Notification about)
      throws InterruptedException {
    return compose(context, about, ROOMY);
  }

  private static String text(Alert... alerts) throws InterruptedException {
    return compose(SendContext.FIRST, notification(alerts)).plainText();
  }

  private static Alert[] several(int count, IntFunction<Alert> alert) {
    return IntStream.rangeClosed(1, count)
        .map(i -> count + 1 - i)
        .mapToObj(alert)
        .toArray(Alert[]::new);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "severity=none prometheus=k8s | [FIRING] A",
        "severity=critical instance=db1 cluster=eu | [CRITICAL] A on db1 in eu",
        "job=node-exporter pod=node-exporter-x instance=n3 | [FIRING] A on n3",
        "job=kube-state-metrics pod=kube-state-metrics-x namespace=n | [FIRING] A on n",
        "job=kube-state-metrics pod=api-1 instance=i | [FIRING] A on api-1",
        "deployment=api pod=x namespace=shop | [FIRING] A on api in shop",
        "job=node-exporter namespace=monitoring instance=n3 | [FIRING] A on n3",
        "job=kube-state-metrics pod=kube-state-metrics-x uid=1 | [FIRING] A on"
            + " kube-state-metrics-x",
        "job=kubelet pod=redis-exporter-1 instance=i | [FIRING] A on redis-exporter-1",
        "host=a severity=error;host=b severity=critical | [CRITICAL] A on b, a",
        "host=a severity=p1;host=b severity=P0 | [P0] A on b, a",
        "host=a severity=info;host=b | [FIRING] A on b, a",
        "host=h10;host=h9 | [FIRING] A on h9, h10",
        "queue=orders | [FIRING] A on queue=orders",
        "host=a;host=b;host=c | [FIRING] A on a, b +1",
        "host=a severity=info;host=b severity=page | [PAGE] A on b, a"
      })
  void theHeadlineSaysHowBadWhatAndWhere(String labels, String headline)
      throws InterruptedException {
    Alert[] alerts =
        Stream.of(labels.split(";"))
            .map(each -> firing("alertname=A " + each))
            .toArray(Alert[]::new);
    assertThat(compose(SendContext.FIRST, notification(alerts)).headline()).isEqualTo(headline);
  }

  @ParameterizedTest
  @CsvSource({
    "alertname=monit event_sender=monit, [FIRING] Orders fail on db",
    "alertname=Uptime event_sender=monit dedup_key=7, [FIRING] Orders fail on db",
    "alertname=DatasourceError, [FIRING] DatasourceError: Orders fail on db",
    "alertname=Errors event_sender=grafana, [FIRING] Errors on db"
  })
  void theHeadlineHasTheSummaryIfTheNameSaysNothing(String labels, String headline)
      throws InterruptedException {
    Alert alert = firing(labels + " instance=db", "summary", "Orders fail\nSince noon");
    assertThat(compose(SendContext.FIRST, notification(alert)).headline()).isEqualTo(headline);
  }

  @Test
  void eachSentenceOfAnAlarmAppearsOnce() throws InterruptedException {
    Labels text =
        AlarmText.complete(Labels.of("summary", "The pager fails", "description", "Check it."));
    Alert alarm =
        firing(
            "alertname=TocsinReceiverFailing",
            "summary",
            text.get("summary"),
            "description",
            text.get("description"),
            "message",
            text.get("message"));
    assertThat(text(alarm)).containsOnlyOnce("The pager fails").containsOnlyOnce("Check it.");
  }

  @Test
  void aPartCountsTheAlertsThatItLacks() throws InterruptedException {
    assertThat(
            compose(new SendContext(Map.of(), false, 0, 3), notification(crashing("a")))
                .plainText())
        .contains("Also firing, but refused or sent separately: 3 alerts");
    assertThat(text(crashing("a"))).doesNotContain("Also firing");
  }

  @Test
  void newAlertsComeFirstAndSharedTextAppearsOnce() throws InterruptedException {
    Alert old = crashing("old");
    Message message =
        compose(
            new SendContext(Map.of(old.fingerprint(), Urgency.ACKNOWLEDGED), false, 2, 0),
            notification(crashing("gone").endingAt(NOW.minusSeconds(150)), old, crashing("fresh")));
    assertThat(message.plainText())
        .containsSubsequence(
            "[WARNING] KubePodCrashLooping on fresh, old in eu (1 resolved)",
            "New (1)",
            "🟠 fresh",
            "shop/fresh",
            "█ Now 0.9486, threshold 0.9, last 30m",
            "Firing for 12m",
            "var-pod=fresh",
            "http://t/alerts/",
            "Still firing (1)",
            "shop/old",
            "Acknowledged",
            "Resolved (1)",
            "shop/gone",
            "Lasted 10m",
            "elsewhere: 2 alerts",
            "Runbook",
            "http://t/actions/acknowledge",
            "http://t/actions/silence")
        .containsOnlyOnce("keeps restarting")
        .containsOnlyOnce("namespace=shop")
        .containsOnlyOnce("runbooks.example.org");
  }

  @Test
  void aStormIsCountedAndHasNoTrend() throws InterruptedException {
    assertThat(compose(SendContext.FIRST, ExampleAlerts.ALL.get("storm")).plainText())
        .contains("+498", "New (500)", "… and 400 more")
        .doesNotContain("threshold");
  }

  @Test
  void aStormIsCountedByTheLabelThatDividesIt() throws InterruptedException {
    Alert[] alerts =
        several(
            40,
            i ->
                firing(
                    "alertname=Down host=h%d zone=%s os=%s"
                        .formatted(
                            i,
                            i <= 25 ? "north" : i <= 37 ? "south" : "west",
                            i == 1 ? "bsd" : "linux")));
    assertThat(text(alerts))
        .startsWith(
            """
            [FIRING] Down ×40 (25 in north, 12 in south)
            By zone: 25 in north, 12 in south, 3 in west
            """);
  }

  @Test
  void aLabelWithManySmallPartsGivesNoCounts() throws InterruptedException {
    assertThat(text(several(100, i -> firing("alertname=Down host=h" + i + " rack=r" + i / 2))))
        .doesNotContain("By rack");
  }

  @Test
  void eachAlertKeepsItsAnnotationsWithTheirLines() throws InterruptedException {
    assertThat(
            text(
                firing(
                    "alertname=A",
                    "summary",
                    "Stuck",
                    "description",
                    "Run:\r\n  rm lock\r\n\r\n\r\nrestart\n",
                    "impact",
                    "No uploads",
                    "runbook",
                    "Ask the team",
                    "__orgId__",
                    "1"),
                firing(
                    "alertname=B",
                    "summary",
                    "Slow",
                    "message",
                    "47 minutes, see https://wiki.example/q.",
                    "logs",
                    "<https://logs.example/?q=[\"a\"]|here>",
                    "trace_url",
                    "[t](https://t.example/1)")))
        .contains(
            """
            Stuck
            Run:
              rm lock

            restart
            runbook: Ask the team
            impact: No uploads
            """,
            "Slow\n47 minutes",
            "wiki.example: https://wiki.example/q\n",
            "Logs: https://logs.example/?q=[%22a%22]",
            "Trace: https://t.example/1")
        .doesNotContain("orgId");
  }

  @Test
  void theHeadlineKeepsTheWorstSeverityAndNamesWhatIsNew() throws InterruptedException {
    Alert outage = firing("alertname=DatabaseDown severity=critical pod=db-0");
    Message message =
        compose(
            new SendContext(Map.of(outage.fingerprint(), Urgency.ACKNOWLEDGED), false, 0, 0),
            notification(firing("alertname=Throttled severity=info pod=report"), outage));
    assertThat(message.headline()).isEqualTo("[CRITICAL] DatabaseDown on db-0, new: Throttled");
    assertThat(message.tone()).isEqualTo(Message.Tone.CRITICAL);
  }

  @Test
  void theListNamesTheThingAndNotItsExporter() throws InterruptedException {
    String scraped =
        " job=kube-state-metrics instance=10.0.0.7:8080 endpoint=http service=ksm"
            + " namespace=shop prometheus=monitoring/k8s";
    assertThat(
            text(
                firing(
                    "alertname=Short deployment=cart"
                        + " container=kube-state-metrics"
                        + " pod=kube-state-metrics-x"
                        + scraped),
                firing("alertname=Crashing pod=api-1 container=api uid=u-17" + scraped)))
        .contains("Short on cart", "Crashing on api-1", "container=api", "namespace=shop")
        .doesNotContain("kube-state-metrics", "10.0.0.7", "endpoint", "ksm", "u-17", "monitoring");
    assertThat(text(firing("alertname=Errors namespace=shop endpoint=/login")))
        .contains("endpoint=/login");
    assertThat(text(firing("alertname=A pod=p uid=1"), firing("alertname=A pod=p uid=2")))
        .as("alerts that differ only in noise")
        .contains("uid=1", "uid=2");
  }

  @Test
  void similarAlertsTakeOneLineEachInNaturalOrder() throws InterruptedException {
    String text =
        text(
            several(
                12,
                i ->
                    firing(
                        "alertname=Down instance=web-" + i,
                        "summary",
                        "Target missing (web-" + i + ")",
                        "description",
                        "It has gone.\n  LABELS = map[instance:web-" + i + "]")));
    assertThat(text)
        .contains(
            "Target missing (…)\nIt has gone.\n  LABELS = map[instance:…]\n"
                + IntStream.rangeClosed(1, 12)
                    .mapToObj(i -> "• web-" + i + "\n")
                    .collect(Collectors.joining()))
        .containsOnlyOnce("It has gone");
  }

  @Test
  void similarAlertsKeepTheirOwnValuesAndLinks() throws InterruptedException {
    assertThat(
            text(
                several(
                    8,
                    i ->
                        firing(
                            "alertname=Busy cpu=" + i,
                            "description",
                            "A core is busy\nVALUE = " + i + ".5",
                            "dashboard",
                            "https://g.example/" + i))))
        .containsOnlyOnce("A core is busy")
        .contains(
            """
            • cpu=1 · VALUE = 1.5
            Dashboard: https://g.example/1
            • cpu=2 · VALUE = 2.5\
            """);
  }

  @Test
  void similarAlertsKeepAnAddressThatNamesThem() throws InterruptedException {
    assertThat(
            text(
                several(
                    6,
                    i ->
                        firing(
                            "alertname=Down host=h" + i,
                            "description",
                            "See https://g.example/h" + i + "/logs"))))
        .contains("• h1 · See https://g.example/h1/logs", "g.example: https://g.example/h6/logs")
        .doesNotContain("…");
  }

  @Test
  void labelsGiveWayFirstThenAlertsAndThenText() throws InterruptedException {
    Notification about =
        notification(
            firing(
                "alertname=Minor severity=info pod=a colour=" + "red".repeat(30),
                "description",
                "minor ".repeat(50) + "END"),
            firing(
                "alertname=Major severity=critical pod=b",
                "description",
                "major ".repeat(50) + "LAST"));
    var stages = new ArrayList<String>();
    int size = Integer.MAX_VALUE;
    for (int i = 0; i < 4; i++) {
      int max = size;
      String text =
          compose(SendContext.FIRST, about, Room.ofChat(each -> each.plainText().length() < max))
              .plainText();
      stages.add(
          Stream.of("colour=", "END", "LAST", "major")
              .filter(text::contains)
              .collect(Collectors.joining(" ")));
      size = text.length();
    }
    assertThat(stages)
        .containsExactly("colour= END LAST major", "END LAST major", "LAST major", "major");
  }

  @Test
  void aStormHidesNeitherAnotherKindNorWhatHasChanged() throws InterruptedException {
    var alerts =
        new ArrayList<>(
            List.of(several(150, i -> firing("alertname=Down severity=critical host=h" + i))));
    alerts.add(firing("alertname=Power severity=critical host=ups", "summary", "On battery"));
    alerts.add(firing("alertname=Down severity=critical host=back").endingAt(NOW));
    assertThat(text(alerts.toArray(Alert[]::new)))
        .contains("On battery", "✅ Down on back", "… and 52 more: Down");
  }

  @Test
  void everyHeadlineFitsAPhone() throws InterruptedException {
    for (Notification each : ExampleAlerts.ALL.values()) {
      assertThat(compose(SendContext.FIRST, each).headline())
          .hasSizeLessThanOrEqualTo(90)
          .hasLineCount(1);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "0, 0",
    "100, 100",
    "-0.123456, -0.1235",
    "5368709120, 5.369G",
    "20000, 20k",
    "1e-9, 1E-9",
    "1.7e308, 1.7E+308"
  })
  void numbersAreShort(double value, String text) {
    assertThat(new Trend(List.of(-value, value), List.of(), Duration.ofHours(1)).line())
        .endsWith("Now " + text + ", last 1h");
  }
}
