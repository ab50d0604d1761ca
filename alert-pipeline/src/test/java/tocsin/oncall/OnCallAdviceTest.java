package tocsin.oncall;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.outbox.DeliveryPolicies;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

final class OnCallAdviceTest {
  private static Rotation rotation(String zone, int fromHour, int toHour) {
    var hours =
        new TimeInterval(
            Optional.of(List.of(new Range(fromHour * 60, toHour * 60))),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            ZoneId.of(zone));
    return new Rotation(
        List.of("ana"),
        ZoneId.of(zone),
        LocalDateTime.of(2026, 1, 5, 0, 0),
        Duration.ofDays(7),
        Optional.empty(),
        0,
        List.of(hours));
  }

  private static List<String> advice(Rotation... rotations) {
    var ana =
        new Person(
            "ana",
            List.of(),
            List.of(new Person.Contact("ana", Duration.ZERO, Optional.empty(), StepFilter.NONE)));
    var schedule =
        new Schedule(
            "db",
            Optional.empty(),
            ZoneId.of("UTC"),
            "lead",
            List.of(rotations),
            Map.of("ana", ana),
            Schedule.Reporting.DEFAULT,
            Optional.empty(),
            Optional.empty());
    var onCall =
        new OnCallConfig(Optional.empty(), Map.of(), Map.of(), Map.of("db", schedule), Map.of());
    return OnCallAdvice.of(
        onCall,
        ReceiverGraph.offline(Map.of(), DeliveryPolicies.DEFAULT, onCall),
        Instant.parse("2027-01-08T12:00:00Z"));
  }

  @Test
  void aGapAppearsWhenOnlyOneZoneHasChangedItsClocks() {
    assertThat(advice(rotation("Europe/Berlin", 8, 20), rotation("America/Los_Angeles", 11, 23)))
        .singleElement()
        .asString()
        .contains("nobody is on call for schedule \"db\" from 2027-03-15");
  }

  @Test
  void aScheduleForOfficeHoursHasItsGapsOnPurpose() {
    assertThat(advice(rotation("Europe/Berlin", 8, 20))).isEmpty();
  }
}
