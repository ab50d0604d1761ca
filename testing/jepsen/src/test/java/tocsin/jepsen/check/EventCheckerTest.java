package tocsin.jepsen.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.jepsen.check.Verdict.Result;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

/// The checker of events rejects each kind of violation, and accepts what is in doubt.
class EventCheckerTest {
  private final History history = new History();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");

  private void add(String workload, String kind, Outcome outcome, String key, String detail) {
    now = now.plusMillis(100);
    history.add(new Event(now, workload, kind, outcome, "a", key, detail));
  }

  private void send(String action, String key, Outcome outcome) {
    add("events", action, Outcome.INVOKED, key, "");
    add("events", action, outcome, key, "");
  }

  @ParameterizedTest
  @CsvSource({
    "trigger notified-firing, true, VALID",
    "trigger, true, INVALID",
    "trigger, false, INVALID",
    "trigger notified-firing resolve notified-resolved, false, VALID",
    "trigger notified-firing resolve, false, INVALID",
    "trigger notified-firing resolve, true, INVALID",
    "trigger notified-firing unknown notified-resolved, false, VALID",
    "isolate trigger notified-firing resolve heal, true, VALID",
    "isolate trigger notified-firing wait resolve heal, true, INVALID",
    "isolate resolve trigger heal, false, INVALID",
  })
  void judgesAKeyByItsLastAcceptedEvent(String story, boolean fires, Result expected) {
    for (int i = 0; i < 10; i++) {
      send("resolve", "other-" + i, Outcome.OK);
    }
    for (String step : story.split(" ", -1)) {
      switch (step) {
        case "trigger", "resolve" -> send(step, "shop", Outcome.OK);
        case "unknown" -> send("resolve", "shop", Outcome.UNKNOWN);
        case "isolate" -> add("faults", "isolate", Outcome.INVOKED, "", "");
        case "heal" -> add("faults", "isolate", Outcome.OK, "", "");
        case "wait" -> now = now.plusSeconds(10);
        default -> add("events", step, Outcome.OK, "shop", "");
      }
    }
    add("events", "read", Outcome.OK, "", fires ? "shop" : "");

    assertThat(EventChecker.check(history).result()).isEqualTo(expected);
  }
}
