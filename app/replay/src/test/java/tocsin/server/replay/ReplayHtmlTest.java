package tocsin.server.replay;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.server.replay.ReplayReport.Episode;
import tocsin.server.replay.ReplayReport.Notice;
import tocsin.server.replay.ReplayReport.Pages;
import tocsin.server.replay.ReplayReport.Run;

/// The page shows what a report has, and what users wrote stays text.
final class ReplayHtmlTest {
  private static final Instant DAY = Instant.parse("2026-01-05T00:00:00Z");
  private static final Instant NOON = DAY.plus(Duration.ofHours(12));

  private static <T> SortedMap<String, SortedMap<LocalDate, T>> daily(String name, T count) {
    return new TreeMap<>(Map.of(name, new TreeMap<>(Map.of(LocalDate.of(2026, 1, 5), count))));
  }

  /// A run that has `text` wherever a user can put some.
  private static Run run(String text) {
    Labels labels = Labels.of("host", text);
    return new Run(
        daily(text, 1),
        daily(text, new Pages(2, 3)),
        new TreeMap<>(),
        new TreeMap<>(Map.of(text, new ReplayReport.PersonPages(2, 1))),
        List.of(new Episode(text, labels, NOON, Optional.empty())),
        0,
        List.of(new Notice(NOON, text, text, labels, false, text, 1)),
        0,
        List.of(new FirstPage(labels, text, text, NOON, NOON, NOON, true)),
        Map.of(text, text),
        4,
        Duration.ofMillis(1_500),
        text,
        List.of(text));
  }

  private static String page(Run after, Optional<Run> before) {
    return ReplayHtml.of(
        new ReplayReport(DAY, DAY.plus(Duration.ofDays(1)), Night.DEFAULT, after, before));
  }

  @Test
  void oneRunHasItsSummaryTimelinesAndDays() {
    assertThat(page(run("a"), Optional.empty()))
        .contains("<b>Warnings: ", "<p>a</p>")
        .contains(
            "<th>replay<td class=n>4<td class=n>1<td class=n>2<td class=n>3<td" + " class=n>1.5 s")
        .contains("<span>2026-01-05 06:00</span>")
        .contains(
            "<b title=\"a\">a</b><div class=track><i class=\"f\""
                + " style=\"left:50.000%;width:50.000%\"")
        .contains("<i class=\"r\" style=\"left:50.000%;width:0.000%\"")
        .contains("<th>count</tr>", "<tr><td>a<td>2026-01-05<td class=n>2 + 3</tr>")
        .doesNotContain("lane before", "None.");
  }

  @Test
  void whatUsersWroteStaysText() {
    assertThat(page(run("\"><script>{{from}}&"), Optional.of(run("b"))))
        .contains("&quot;&gt;&lt;script&gt;{{from}}&amp;")
        .doesNotContain("<script", "script>");
  }
}
