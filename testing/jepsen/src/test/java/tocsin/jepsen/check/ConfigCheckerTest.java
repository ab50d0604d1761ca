package tocsin.jepsen.check;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.jepsen.history.Event.Outcome.FAILED;
import static tocsin.jepsen.history.Event.Outcome.INVOKED;
import static tocsin.jepsen.history.Event.Outcome.OK;
import static tocsin.jepsen.history.Event.Outcome.UNKNOWN;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.jepsen.check.Verdict.Result;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

/// The checker of rule groups rejects each kind of violation, and accepts what faults explain.
class ConfigCheckerTest {
  private static final String NONE = "{}";

  private final History history = new History();
  private Instant now = Instant.parse("2026-01-01T00:00:00Z");

  private void add(
      String workload, String kind, Outcome outcome, String member, String key, String detail) {
    now = now.plusSeconds(1);
    history.add(new Event(now, workload, kind, outcome, member, key, detail));
  }

  private void write(String kind, String member, String key, Outcome outcome) {
    add("configs", kind, INVOKED, member, key, "");
    add("configs", kind, outcome, member, key, "");
  }

  private void post(String member, String expression, Outcome outcome) {
    write("post", member, "g " + expression, outcome);
  }

  private void delete(String member, Outcome outcome) {
    write("delete", member, "g", outcome);
  }

  private void during(String fault, String detail, Runnable writes) {
    add("faults", fault, INVOKED, "", "", "");
    writes.run();
    add("faults", fault, OK, "", "", detail);
  }

  private static String list(String expression) {
    return "{\"g\": \"%s\"}".formatted(expression);
  }

  private void enoughWrites() {
    for (int i = 0; i < 5; i++) {
      write("post", "a", "other-" + i + " x", OK);
      write("delete", "b", "other-" + i, OK);
    }
  }

  /// The verdict on a copy of the history that ends with these lists.
  private Verdict verdict(String onA, String onB) {
    var ended = new History();
    history.events().forEach(ended::add);
    ended.add(new Event(now, "configs", "read", OK, "a", "stored", onA));
    ended.add(new Event(now, "configs", "read", OK, "b", "stored", onB));
    return ConfigChecker.check(ended);
  }

  private void mayOnlyEndAs(String... allowed) {
    enoughWrites();
    for (String list : List.of(NONE, list("one"), list("two"))) {
      assertThat(verdict(list, list).result())
          .as(list)
          .isEqualTo(List.of(allowed).contains(list) ? Result.VALID : Result.INVALID);
    }
  }

  @Test
  void theLastAcknowledgedPostStaysEvenInAPartition() {
    during(
        "isolate",
        "divides a | b",
        () -> {
          post("a", "one", OK);
          post("b", "two", OK);
        });
    mayOnlyEndAs(list("two"));
  }

  @Test
  void aDeletedGroupDoesNotReturn() {
    post("a", "one", OK);
    delete("b", OK);
    mayOnlyEndAs(NONE);
  }

  @Test
  void aDeletedGroupCanBePostedAgain() {
    post("a", "one", OK);
    delete("b", OK);
    post("a", "two", OK);
    mayOnlyEndAs(list("two"));
  }

  @Test
  void refusedWritesChangeNothing() {
    post("a", "one", OK);
    post("a", "two", FAILED);
    delete("b", FAILED);
    mayOnlyEndAs(list("one"));
  }

  @Test
  void aGroupThatNobodyPostedDoesNotAppear() {
    mayOnlyEndAs(NONE);
  }

  @Test
  void anUnknownPostMayBeLost() {
    post("a", "one", UNKNOWN);
    mayOnlyEndAs(NONE, list("one"));
  }

  @Test
  void anUnknownWriteMayTakeEffectAfterALaterOne() {
    delete("a", UNKNOWN);
    post("b", "two", OK);
    mayOnlyEndAs(NONE, list("two"));
  }

  @ParameterizedTest
  @CsvSource({"clock-jump, divides a by 90 s", "clock-drift, divides a runs a tenth too fast"})
  void aWrongClockMayReorderWritesToDifferentMembers(String fault, String detail) {
    during(fault, detail, () -> post("a", "one", OK));
    post("b", "two", OK);
    mayOnlyEndAs(list("one"), list("two"));
  }

  @Test
  void aWrongClockDoesNotReorderWritesToOneMember() {
    during("clock-jump", "divides a by 90 s", () -> post("a", "one", OK));
    delete("a", OK);
    mayOnlyEndAs(NONE);
  }

  @Test
  void aWrongClockOfAnotherMemberOrTimeExcusesNothing() {
    during("clock-jump", "divides a by 90 s", () -> post("b", "one", OK));
    post("a", "two", OK);
    mayOnlyEndAs(list("two"));
  }

  @Test
  void aDamagedLogExcusesOnlyWritesToItsMemberDuringTheFault() {
    post("a", "one", OK);
    during(
        "torn-tail",
        "a lost 3 bytes of log",
        () -> {
          post("b", "two", OK);
          delete("a", OK);
        });
    mayOnlyEndAs(NONE, list("two"));
  }

  @Test
  void membersMustAgreeOnAnUnknownWrite() {
    post("a", "one", UNKNOWN);
    assertThat(verdict(list("one"), NONE).findings())
        .containsExactly("members disagree on g: {absent=[stored on b], one=[stored on a]}");
  }

  @Test
  void aMemberWithAnEmptyListHasLostTheGroup() {
    post("a", "one", OK);
    assertThat(verdict(list("one"), NONE).findings())
        .containsExactly("g must be one: {absent=[stored on b], one=[stored on a]}");
  }

  @Test
  void tooFewWritesOrNoListProveNothing() {
    post("a", "one", OK);
    delete("a", OK);
    assertThat(verdict(NONE, NONE).result()).isEqualTo(Result.UNKNOWN);
    enoughWrites();
    assertThat(ConfigChecker.check(history).result()).isEqualTo(Result.UNKNOWN);
  }
}
