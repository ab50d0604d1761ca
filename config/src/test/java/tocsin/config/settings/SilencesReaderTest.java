package tocsin.config.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tocsin.config.ScheduleSyntax;
import tocsin.yaml.Problems;

class SilencesReaderTest {
  @Test
  void errorsNameTheFileAndLine() {
    var problems = new Problems();
    Settings.read(
        Path.of("tocsin.yml"),
        """
        silences:
          policy:
            max_duration: 1d
            comment_pattern: '('
          notices: {labels: {alertname: x}}
          recurring:
            - {name: a, matchers: [a=b], comment: c, time_intervals: [{location: Mars}]}
            - {name: b, matchers: [a=b], comment: c, time_intervals: [{years: ['2090']}]}
            - {name: c, matchers: [a=b], comment: c, time_intervals: [{}]}
            - {name: c, matchers: [a=b], comment: c, time_intervals: [{weekdays: [monday]}]}
            - {name: past, matchers: [a=b], comment: c, time_intervals: [{years: ['2001']}]}
        """,
        problems);
    assertThat(problems.all()).map(Problems.Problem::line).containsExactly(4, 5, 7, 8, 9, 10);
    assertThat(problems.report())
        .contains(
            "tocsin.yml:4",
            "set by Tocsin",
            "unknown time zone",
            "maximum is 1d",
            "without a break",
            "not unique");
  }

  @Test
  void aPrintedScheduleReadsBackUnchanged() {
    var schedule =
        ScheduleSyntax.parse(
            """
            - weekdays: ['sunday:tuesday', saturday]
              days_of_month: ['-7:-1']
              months: ['may:july']
              years: [2031]
              location: Asia/Kolkata
            - times: [{start_time: '22:05', end_time: '24:00'}]
            """);
    assertThat(schedule.intervals()).hasSize(2);
    assertThat(ScheduleSyntax.parse(ScheduleSyntax.print(schedule))).isEqualTo(schedule);
  }
}
