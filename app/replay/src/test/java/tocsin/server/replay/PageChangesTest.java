package tocsin.server.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;

class PageChangesTest {
  private static final Labels DOWN = Labels.of("alertname", "Down", "instance", "db1");

  /// Times are minutes since the epoch, and the page is sent when the alert starts.
  private static FirstPage page(Labels alert, String receiver, String person, int start, int end) {
    Instant at = Instant.ofEpochSecond(60L * start);
    return new FirstPage(
        alert,
        receiver,
        person,
        at,
        at,
        Instant.ofEpochSecond(60L * end),
        receiver.equals("pager"));
  }

  private static ReplayReport.Run run(FirstPage... pages) {
    return new ReplayReport.Run(
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        new TreeMap<>(),
        List.of(),
        0,
        List.of(),
        0,
        List.of(pages),
        Map.of(),
        0,
        Duration.ZERO,
        "",
        List.of());
  }

  private static ReplayReport report(FirstPage before, FirstPage... after) {
    return new ReplayReport(
        Instant.EPOCH,
        Instant.ofEpochSecond(86_400),
        Night.DEFAULT,
        run(after),
        Optional.of(run(before)));
  }

  private static List<String> lines(FirstPage before, FirstPage... after) {
    return PageChanges.of(report(before, after)).lines();
  }

  @Test
  void aPageThatGoesToAChatOrComesOnlyForAnotherIncidentIsLost() {
    assertThat(
            lines(
                page(DOWN, "pager", "", 1, 25),
                page(DOWN, "chat", "", 1, 25),
                page(DOWN, "pager", "", 90, 99)))
        .containsExactly(
            "Lost: Down db1 to pager at 1970-01-01T00:01:00Z, which somebody had acknowledged",
            "Added: Down db1 to chat at 1970-01-01T00:01:00Z",
            "Added: Down db1 to pager at 1970-01-01T01:30:00Z");
  }

  @Test
  void aLaterPageIsNamedWithItsDelayBeforeAnyCount() {
    ReplayReport report = report(page(DOWN, "pager", "", 1, 25), page(DOWN, "pager", "", 9, 25));
    assertThat(ReplaySummary.of(report).sentence())
        .startsWith("1 page would come up to 8m later. ")
        .doesNotContain("No change");
    assertThat(PageChanges.of(report).lines())
        .containsExactly("Later: Down db1 to pager at 1970-01-01T00:01:00Z, by 8m");
  }

  @Test
  void anEditedLabelOrAnEarlierPageLosesNothing() {
    assertThat(
            lines(page(DOWN, "pager", "", 9, 25), page(DOWN.with("tier", "1"), "pager", "", 1, 25)))
        .containsExactly("Earlier: Down db1 to pager at 1970-01-01T00:09:00Z, by 8m");
  }

  @Test
  void anotherSeriesOfTheSameHostIsAnotherAlert() {
    assertThat(
            lines(
                page(DOWN.with("mountpoint", "/"), "chat", "", 1, 25),
                page(DOWN.with("mountpoint", "/var"), "chat", "", 1, 25)))
        .containsExactly(
            "Lost: Down db1 {mountpoint=\"/\"} to chat at 1970-01-01T00:01:00Z",
            "Added: Down db1 {mountpoint=\"/var\"} to chat at 1970-01-01T00:01:00Z");
  }

  @Test
  void anotherPersonOnCallIsWokenAndNothingIsLost() {
    assertThat(lines(page(DOWN, "ana-push", "ana", 1, 25), page(DOWN, "ben-push", "ben", 1, 25)))
        .containsExactly(
            "Newly woken: ben in place of ana, by Down db1 to ben-push at 1970-01-01T00:01:00Z");
  }
}
