package tocsin.jepsen.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

import java.time.Instant;
import java.util.List;

final class OracleCheckerTest {
    private final History history = new History();

    private void add(int second, String workload, String kind, String key, String detail) {
        history.add(
                new Event(
                        Instant.ofEpochSecond(second),
                        workload,
                        kind,
                        Outcome.OK,
                        "",
                        key,
                        detail));
    }

    @Test
    void findsEachKindOfViolation() {
        add(0, OracleChecker.EXPECTED, "firing", "Flaps", "");
        add(1, OracleChecker.NOTIFIED, "firing", "Flaps", "");
        add(2, OracleChecker.NOTIFIED, "resolved", "Flaps", "");
        add(3, OracleChecker.NOTIFIED, "firing", "Flaps", "");
        add(4, OracleChecker.EXPECTED, "firing", "Lost", "");
        for (String value : List.of("1", "2")) {
            add(5, OracleChecker.TIMERS, "read", "Pending", value);
            add(5, OracleChecker.COPIES, "read", "up", value);
        }
        assertThat(OracleChecker.check(history).findings())
                .containsExactly(
                        "false: Flaps resolved at 1970-01-01T00:00:02Z",
                        "false: Flaps firing at 1970-01-01T00:00:03Z",
                        "missed: Lost firing at 1970-01-01T00:00:04Z",
                        "Pending had its timer reset: [1, 2]",
                        "up differs between members: [1, 2]");
    }

    @Test
    void anEmptyHistoryIsNoSuccess() {
        assertThat(OracleChecker.check(history).result()).isEqualTo(Verdict.Result.UNKNOWN);
    }
}
