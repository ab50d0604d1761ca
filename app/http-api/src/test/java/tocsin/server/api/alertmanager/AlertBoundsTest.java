package tocsin.server.api.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.server.api.alertmanager.AlertBounds.Bound;
import tocsin.server.api.alertmanager.AlertBounds.Excess;

import java.time.Instant;
import java.util.TreeMap;

/// The error messages for oversized alerts.
class AlertBoundsTest {
    private static final Instant NOW = Instant.parse("2026-01-02T03:04:05Z");

    private static Alert alert(Labels labels, Labels annotations) {
        return new Alert(labels, annotations, NOW, NOW, NOW, "", false);
    }

    private static String errors(AlertBounds bounds, Alert alert) {
        var rejections = new Rejections((_, _, _) -> {});
        bounds.excess(alert).ifPresent(excess -> rejections.oversized(7, alert, excess));
        return String.join("\n", rejections.lines());
    }

    @Test
    void namesAndValuesHaveSeparateLimits() {
        var bounds = new AlertBounds(0, 10, 8, 0);
        assertThat(errors(bounds, alert(Labels.of("a23456789é", "1"), Labels.EMPTY)))
                .isEqualTo(
                        "alert 7 {\"a23456789é\"=\"1\"}: name of label \"a23456789é\" has 11"
                                + " bytes; the limit is 10 (--alerts.max-name-bytes)");
        assertThat(errors(bounds, alert(Labels.of("a", "1"), Labels.of("b", "éééé5"))))
                .isEqualTo(
                        "alert 7 {a=\"1\"}: value of annotation \"b\" has 9 bytes; the limit is"
                                + " 8 (--alerts.max-value-bytes)");
        assertThat(
                        errors(
                                bounds,
                                alert(Labels.of("a234567890", "éééé"), Labels.of("b", "12345678"))))
                .isEmpty();
    }

    @Test
    void labelsInMessagesAreShortenedAndEscaped() {
        var labels = new TreeMap<String, String>();
        labels.put("alertname", "two\nlines");
        labels.put("a", "x".repeat(100));
        for (int i = 0; i < 10; i++) {
            labels.put("l" + i, "1");
        }
        assertThat(errors(new AlertBounds(5, 0, 0, 0), alert(Labels.of(labels), Labels.EMPTY)))
                .isEqualTo(
                        "alert 7 {alertname=\"two\\nlines\", a=\""
                                + "x".repeat(60)
                                + "…\", l0=\"1\", l1=\"1\", l2=\"1\", l3=\"1\", … 6 more}: 12"
                                + " labels and 0 annotations; the limit for each is 5"
                                + " (--alerts.max-labels)");
    }

    @Test
    void truncationKeepsSurrogatePairsWhole() {
        String bell = "\uD83D\uDD14";
        assertThat(Excerpts.quoted("x".repeat(59) + bell + "y"))
                .isEqualTo("\"" + "x".repeat(59) + "…\"");
        assertThat(Excerpts.quoted("x".repeat(58) + bell + "y"))
                .isEqualTo("\"" + "x".repeat(58) + bell + "…\"");
    }

    @Test
    void theErrorsOfOneRequestAreLimited() {
        var rejections = new Rejections((_, _, _) -> {});
        for (int i = 0; i < 50; i++) {
            rejections.invalid(Labels.EMPTY, "x".repeat(5_000));
        }
        Alert alert = alert(Labels.of("a", "1"), Labels.EMPTY);
        rejections.oversized(50, alert, new Excess(Bound.SIZE, "large"));
        assertThat(rejections.count()).isEqualTo(51);
        assertThat(rejections.lines()).hasSize(21).last().isEqualTo("31 more alerts rejected");
        assertThat(rejections.lines().getFirst()).hasSize(1_001);
        assertThat(rejections.oversized()).containsExactly(java.util.Map.entry(Bound.SIZE, 1));
    }
}
