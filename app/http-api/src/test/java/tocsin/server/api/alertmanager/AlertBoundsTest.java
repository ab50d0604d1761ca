package tocsin.server.api.alertmanager;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tocsin.alert.AlertPool.Description;
import tocsin.labels.Labels;
import tocsin.server.api.alertmanager.AlertBounds.Bound;
import tocsin.server.api.alertmanager.AlertBounds.Excess;

/// The error messages for oversized alerts.
class AlertBoundsTest {
  private static Description alert(Labels labels, Labels annotations) {
    return new Description(labels, annotations, "");
  }

  private static String errors(AlertBounds bounds, Description alert) {
    var rejections = new Rejections((_, _, _) -> {});
    bounds.excess(alert).ifPresent(excess -> rejections.oversized(7, alert.labels(), excess));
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
    assertThat(errors(bounds, alert(Labels.of("a234567890", "éééé"), Labels.of("b", "12345678"))))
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
                + " labels; the limit is 5"
                + " (--alerts.max-labels)");
  }

  @Test
  void anyTextIsMadeToFit() {
    var random = new Random(1);
    for (int run = 0; run < 2_000; run++) {
      var bounds =
          new AlertBounds(
              random.nextInt(6), random.nextInt(30), random.nextInt(90), 2 * random.nextInt(200));
      var texts = new TreeMap<String, String>();
      for (int i = random.nextInt(8); i > 0; i--) {
        texts.put("n".repeat(1 + random.nextInt(40)), "é🔔x".repeat(random.nextInt(30)));
      }
      var posted =
          new Description(Labels.of("a", "1"), Labels.of(texts), "/".repeat(random.nextInt(300)));
      Description fitted = AlertText.fit(posted, bounds);
      assertThat(bounds.excess(fitted)).isEmpty();
      assertThat(fitted.annotations().toMap().toString()).doesNotContain("\uFFFD");
    }
  }

  @Test
  void whatIsCutOrLeftOutIsNoted() {
    var posted =
        new Description(
            Labels.of("a", "1"),
            Labels.of("b", "x".repeat(500), "c", "1", "d", "2", "summary", "Down"),
            "/".repeat(900));
    assertThat(AlertText.fit(posted, new AlertBounds(3, 0, 70, 1_000)).annotations())
        .isEqualTo(
            Labels.of(
                "b",
                "x".repeat(40) + "... [truncated from 500 bytes]",
                "summary",
                "Down",
                "tocsin_omitted",
                "2 annotations and the generatorURL did not fit the size limits"));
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
    Labels alert = Labels.of("a", "1");
    rejections.oversized(50, alert, new Excess(Bound.SIZE, "large"));
    assertThat(rejections.count()).isEqualTo(51);
    assertThat(rejections.lines()).hasSize(21).last().isEqualTo("31 more alerts rejected");
    assertThat(rejections.lines().getFirst()).hasSize(1_001);
    assertThat(rejections.oversized()).containsExactly(java.util.Map.entry(Bound.SIZE, 1));
  }
}
