package tocsin.layout.internal;

import static org.assertj.core.api.Assertions.assertThat;

import static tocsin.integration.Fixtures.NOW;
import static tocsin.integration.Fixtures.notification;
import static tocsin.layout.internal.ExampleAlerts.crashing;
import static tocsin.layout.internal.ExampleAlerts.firing;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tocsin.alert.Alert;
import tocsin.notify.Notification;
import tocsin.notify.internal.SendContext;
import tocsin.notify.internal.SendDetails;
import tocsin.receipt.internal.Urgency;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

final class ComposerTest {
    private static Message compose(SendContext context, Notification about)
            throws InterruptedException {
        return new Composer(about, new SendDetails(context, List.of()), "http://t")
                .compose(alerts -> Map.of(alerts.getFirst().fingerprint(), ExampleAlerts.TREND));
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
                "deployment=api pod=x | [FIRING] A on api",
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

    @Test
    void newAlertsComeFirstAndSharedTextAppearsOnce() throws InterruptedException {
        Alert old = crashing("old");
        Message message =
                compose(
                        new SendContext(Map.of(old.fingerprint(), Urgency.ACKNOWLEDGED), false, 2),
                        notification(
                                crashing("gone").endingAt(NOW.minusSeconds(150)),
                                old,
                                crashing("fresh")));
        assertThat(message.plainText())
                .containsSubsequence(
                        "[WARNING] KubePodCrashLooping on fresh, old in eu (1 resolved)",
                        "New",
                        "shop/fresh",
                        "pod=fresh",
                        "Firing for 12m",
                        "█ Now 0.9486, threshold 0.9, last 30m",
                        "var-pod=fresh",
                        "http://t/alerts/",
                        "Still firing",
                        "shop/old",
                        "Acknowledged",
                        "Resolved",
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
                .contains("+498", "New (500)", "… and 490 more")
                .doesNotContain("threshold");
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
