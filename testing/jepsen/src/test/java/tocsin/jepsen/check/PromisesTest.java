package tocsin.jepsen.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.jepsen.check.Verdict.Result;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

/// The checkers of alerts, samples, rules and muting each find their violations.
class PromisesTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final History history = new History();

  @BeforeEach
  void validHistory() {
    for (int i = 0; i < 12; i++) {
      ok(i, "alerts", "take", "a", "alerts-" + i, "");
      ok(100, "alerts", "read", "a", "alerts-" + i, "");
      ok(100, "alerts", "read", "b", "alerts-" + i, "");
      ok(i, "samples", "write", "a", "" + i, "");
      ok(100, "samples", "read", "a", "" + i, "");
      ok(100, "samples", "read", "b", "of its own", "");
      ok(i, "quiet", "silence", "a", "quiet-" + i, "");
      tick(i);
      ok(i, "rules", "active-since", "", "0", "1000.0");
    }
  }

  private void ok(
      long second, String workload, String kind, String member, String key, String detail) {
    Instant at = START.plusSeconds(second);
    history.add(new Event(at, workload, kind, Outcome.OK, member, key, detail));
  }

  private void tick(long second) {
    String at = Long.toString(START.plusSeconds(second).toEpochMilli());
    ok(second, "rules", "tick", "", "0", at);
  }

  private void fault(long from, long to, String kind, String detail) {
    history.add(
        new Event(START.plusSeconds(from), "faults", kind, Outcome.INVOKED, "", "", detail));
    ok(to, "faults", kind, "", "", detail);
  }

  @Test
  void aRightHistoryIsValidAndAnEmptyOneUnknown() {
    for (History each : new History[] {history, new History()}) {
      Result expected = each == history ? Result.VALID : Result.UNKNOWN;
      assertThat(DurabilityChecker.alerts(each).result()).isEqualTo(expected);
      assertThat(DurabilityChecker.samples(each).result()).isEqualTo(expected);
      assertThat(MutingChecker.check(each).result()).isEqualTo(expected);
      assertThat(RuleChecker.check(each).result()).isEqualTo(expected);
    }
  }

  @Test
  void anAlertThatOneMemberLacksIsLost() {
    ok(20, "alerts", "take", "a", "alerts-x", "");
    ok(100, "alerts", "read", "a", "alerts-x", "");
    assertThat(DurabilityChecker.alerts(history).findings())
        .containsExactly("alerts-x was acknowledged by a and is not on b");
  }

  @Test
  void aSampleMustBeOnTheMemberThatTookIt() {
    ok(20, "samples", "write", "b", "77", "");
    ok(100, "samples", "read", "a", "77", "");
    assertThat(DurabilityChecker.samples(history).findings()).hasSize(1);
  }

  @Test
  void aSilencedPageIsAViolationExceptInAPartition() {
    ok(20, "quiet", "notified-firing", "", "quiet-3", "");
    assertThat(MutingChecker.check(history).result()).isEqualTo(Result.INVALID);
    fault(5, 15, "halves", "divides");
    assertThat(MutingChecker.check(history).result()).isEqualTo(Result.VALID);
  }

  @Test
  void anEvaluationGapIsAViolationExceptInATotalOutage() {
    tick(50);
    assertThat(RuleChecker.check(history).result()).isEqualTo(Result.INVALID);
    fault(14, 32, "kill", "b");
    assertThat(RuleChecker.check(history).result()).isEqualTo(Result.INVALID);
    fault(15, 30, "torn-tail", "a lost 3 bytes of 1.log");
    assertThat(RuleChecker.check(history).result()).isEqualTo(Result.VALID);
  }

  @Test
  void aResetTimerIsFound() {
    ok(20, "rules", "active-since", "", "0", "1020.0");
    assertThat(RuleChecker.check(history).findings()).hasSize(1);
  }

  @Test
  void aTimerThatChangesBeforeTheFirstFaultIsFound() {
    ok(1, "cluster", "ready", "", "", "");
    ok(2, "rules", "active-since", "", "0", "1002.0");
    ok(5, "faults", "pause", "", "", "");
    assertThat(RuleChecker.check(history).findings()).hasSize(1);
  }

  @Test
  void aTimerFromBeforeAllMembersWereReadyMustNotReturn() {
    ok(2, "rules", "active-since", "", "0", "1002.0");
    ok(3, "cluster", "ready", "", "", "");
    ok(5, "faults", "pause", "", "", "");
    assertThat(RuleChecker.check(history).result()).isEqualTo(Result.VALID);
    ok(6, "rules", "active-since", "", "0", "1002.0");
    assertThat(RuleChecker.check(history).findings()).hasSize(1);
  }
}
