package tocsin.server.ui.silences;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.config.ScheduleSyntax;

class WindowFieldsTest {
  @Test
  void aNightEndsOnTheNextWeekday() {
    var night = new WindowFields(List.of("Sat", "Sun"), "22:00", "06:00", "", "Asia/Tokyo");
    assertThat(night.schedule())
        .isEqualTo(
            ScheduleSyntax.parse(
                """
                - {weekdays: [sunday, saturday], times: [{start_time: '22:00', end_time: '24:00'}], location: Asia/Tokyo}
                - {weekdays: ['sunday:monday'], times: [{start_time: '00:00', end_time: '06:00'}], location: Asia/Tokyo}
                """));
    assertThat(WindowFields.of(night.schedule())).contains(night);
  }

  @Test
  void aScheduleFromTheApiFillsTheFields() {
    assertThat(
            WindowFields.of(
                ScheduleSyntax.parse(
                    "{weekdays: [tuesday, monday], days_of_month: ['1:7',"
                        + " '-1'], location: UTC}")))
        .contains(new WindowFields(List.of("Mon", "Tue"), "00:00", "00:00", "1:7, -1", "UTC"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "months: [may]",
        "weekdays: []",
        "times: []",
        "days_of_month: []",
        "[{weekdays: [monday]}, {weekdays: [friday]}]",
        "times: [{start_time: '22:00', end_time: '24:00'}, {start_time: '00:00', end_time:"
            + " '06:00'}]"
      })
  void aScheduleThatTheFieldsWouldChangeStaysYaml(String yaml) {
    assertThat(WindowFields.of(ScheduleSyntax.parse(yaml))).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "2pm, '', '', Invalid time",
    "01:00, 1-7, '', Invalid days",
    "22:00, 1, '', by midnight",
    "01:00, '', Berlin, Unknown time zone"
  })
  void anInvalidFieldIsNamed(String from, String daysOfMonth, String zone, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(new WindowFields(List.of("Mon"), from, "06:00", daysOfMonth, zone)::schedule)
        .withMessageContaining(message);
  }
}
