package tocsin.late.hidden;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import tocsin.late.hidden.Occurrences.Occurrence;
import tocsin.late.hidden.Occurrences.Rewound;
import tocsin.late.hold.Period;

class OccurrencesTest {
  private static final Occurrence NOTIFIED = new Occurrence(period(0, 60), Set.of());

  @Test
  void anExtraPageThatReopensANotifiedIncidentAddsNone() {
    Occurrences known = rewoundThrough(400, period(0, 60));

    assertThat(known.with(unnotified(0, 300)).unnotified()).isEmpty();
  }

  @Test
  void anIncidentThatGoesOnAfterTheRewindIsApartFromANotifiedOneWithTheSameStart() {
    Occurrences known = rewoundThrough(400, period(0, 60), period(300, 400));

    assertThat(known.with(unnotified(0, 500)).unnotified()).containsExactly(unnotified(300, 500));
  }

  @Test
  void whatNoRewindHasReachedStandsAsItWasSent() {
    Occurrences known = rewoundThrough(400, period(0, 60));

    assertThat(known.with(unnotified(0, 500)).unnotified()).containsExactly(unnotified(400, 500));
  }

  private static Occurrences rewoundThrough(long second, Period... incidents) {
    Instant through = Instant.ofEpochSecond(second);
    return new Occurrences(List.of(NOTIFIED), new Rewound(through, List.of(incidents)), through);
  }

  private static Occurrence unnotified(long start, long end) {
    return new Occurrence(period(start, end), Set.of("pager"));
  }

  private static Period period(long start, long end) {
    return new Period(Instant.ofEpochSecond(start), Instant.ofEpochSecond(end));
  }
}
