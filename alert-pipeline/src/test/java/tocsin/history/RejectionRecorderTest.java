package tocsin.history;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.reason.Reason;

/// Rejections reach the history in bounded number and size.
final class RejectionRecorderTest {
  private final List<Event> events = new ArrayList<>();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");
  private final RejectionRecorder recorder =
      new RejectionRecorder(events::add, () -> now, Labels.ALERT_NAME);

  private void reject(String name, int instance) {
    recorder.add(
        Reason.ALERT_LIMIT, Labels.of("alertname", name, "instance", "i" + instance), "full");
  }

  @Test
  void aRepeatedRejectionIsRecordedOnceInEachPeriod() {
    reject("A", 1);
    reject("A", 1);
    assertThat(events).hasSize(1);
    now = now.plus(RejectionRecorder.PERIOD);
    reject("A", 1);
    assertThat(events).hasSize(2);
  }

  @Test
  void aFloodOfOneNameIsSummarisedAndHidesNoOther() {
    IntStream.range(0, 5_000).forEach(i -> reject("Flood", i));
    assertThat(events).hasSize(RejectionRecorder.MAX_PER_NAME + 1);
    assertThat(events.getLast().labels()).isEqualTo(Labels.of("alertname", "Flood"));
    assertThat(events.getLast().alerts()).isEmpty();
    reject("Rare", 1);
    assertThat(events.getLast().labels().get("alertname")).isEqualTo("Rare");
  }

  @Test
  void aFloodOfNamesIsSummarised() {
    IntStream.range(0, 5_000).forEach(i -> reject("N" + i, 1));
    assertThat(events).hasSize(RejectionRecorder.MAX_NAMES + 1);
    assertThat(events.getLast().labels()).isEqualTo(Labels.EMPTY);
  }

  @Test
  void floodsOfManyNamesStayBounded() {
    IntStream.range(0, 50_000).forEach(i -> reject("N" + i / 100, i));
    assertThat(events.size())
        .isLessThanOrEqualTo(RejectionRecorder.MAX_EVENTS + 2 * RejectionRecorder.MAX_NAMES);
  }

  @Test
  void anOversizedAlertIsShortenedAndKeepsItsNameAndFingerprint() {
    Labels huge = Labels.of("alertname", "Huge");
    for (int i = 0; i < 300; i++) {
      huge = huge.with("a" + i, "x".repeat(10_000));
    }
    recorder.add(Reason.ALERT_TOO_LARGE, huge, "y".repeat(10_000));
    Event event = events.getFirst();
    assertThat(event.labels().toString().length() + event.detail().length()).isLessThan(10_000);
    assertThat(event.labels().get("alertname")).isEqualTo("Huge");
    assertThat(event.alerts()).containsExactly(huge.fingerprint());
  }
}
