package tocsin.rules.state;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.rules.AlertState;
import tocsin.rules.replicated.AlertTimeline.Span;
import tocsin.rules.replicated.LedgerEntry;

/// Times are seconds. The comparison is at 100, and the tolerance is 60.
class IncidentDiffTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          firing  |       |        | COMPLETE   | FOUND_LATE 90 Open
          firing  |       | open   | COMPLETE   | OPEN 10 Open
          firing  | 10-20 | held   | COMPLETE   | OPEN 10 Open
          firing  | 5-20  | open   | COMPLETE   | FOUND_LATE 5 Open
          firing  | 1-5   | open   | COMPLETE   | OVERTAKEN 1 Closed, OPEN 10 Open
          firing  | 30-40 |        | COMPLETE   | MISSED 30 Closed, FOUND_LATE 90 Open
          firing  | 30-40 |        | SUPERSEDED | FOUND_LATE 90 Open
          none    | 10-80 | open   | COMPLETE   | RESOLVED 10 Closed
          none    | 10-80 | open   | OVERDUE    | OPEN 10 Held
          none    | 10-40 | open   | OVERDUE    | RESOLVED 10 Closed
          pending | 10-40 | open   | SUPERSEDED | OPEN 10 Held
          pending | 10-80 | open   | COMPLETE   | RESOLVED 10 Closed
          pending | 10-80 | open   | SUPERSEDED | OPEN 10 Held
          pending |       | open   | SUPERSEDED | OPEN 10 Held
          none    |       | open   | SUPERSEDED | OPEN 10 Held
          none    |       | held   | COMPLETE   | RESOLVED 10 Closed
          pending | 10-50 | held   | COMPLETE   | OPEN 10 Held
          none    | 10-50 | held   | COMPLETE   | RESOLVED 10 Closed
          none    | 10-80 | held   | COMPLETE   | MISSED 10 Closed
          none    | 10-30 | held   | OVERDUE    | RESOLVED 10 Closed
          none    | 10-30 | held   | ARRIVING   | OPEN 10 Held
          none    | 10-40 | open   | ARRIVING   | RESOLVED 10 Closed
          none    | 60-80 |        | ARRIVING   | FOUND_LATE 60 Held
          none    | 15-80 | closed | COMPLETE   | RESOLVED 10 Closed
          none    | 60-80 |        | OVERDUE    | FOUND_LATE 60 Held
          firing  | 60-80 |        | OVERDUE    | FOUND_LATE 60 Open
          firing  | 30-40 |        | OVERDUE    | MISSED 30 Closed, FOUND_LATE 90 Open
          """)
  void sendsTheDifference(
      String fold, String ended, String ledger, IncidentDiff.Input input, String messages) {
    Optional<AlertState> state =
        switch (fold) {
          case "firing" -> Optional.of(new AlertState.Firing(at(90), at(90), Optional.empty()));
          case "pending" -> Optional.of(new AlertState.Pending(at(90)));
          default -> Optional.empty();
        };
    List<Span> incidents =
        Stream.ofNullable(ended)
            .map(text -> text.split("-"))
            .map(times -> new Span(at(Long.parseLong(times[0])), at(Long.parseLong(times[1]))))
            .toList();
    List<LedgerEntry> entries =
        Stream.ofNullable(ledger)
            .map(word ->
                LedgerEntry.of(
                    at(10),
                    switch (word) {
                      case "open" -> new LedgerEntry.Open();
                      case "held" -> new LedgerEntry.Held(at(50), at(110));
                      default -> new LedgerEntry.Closed(at(50), false);
                    },
                    at(10)))
            .toList();
    var situation = at100(IncidentDiff.Occasion.EVALUATION);
    assertThat(
            IncidentDiff.decide(new IncidentDiff.Fold(state, incidents), entries, input, situation))
        .extracting(IncidentDiffTest::describe)
        .containsExactly(messages.split(", "));
  }

  /// A rewind ends up to an interval after its last evaluation, so the next may hold the alert.
  @ParameterizedTest
  @CsvSource({"REWIND, FOUND_LATE 100 Open", "EVALUATION, OPEN 100 Open"})
  void anAlertThatARewindOpensIsLate(IncidentDiff.Occasion occasion, String message) {
    var firing = new AlertState.Firing(at(100), at(100), Optional.empty());
    var fold = new IncidentDiff.Fold(Optional.of(firing), List.of());

    assertThat(IncidentDiff.decide(fold, List.of(), IncidentDiff.Input.COMPLETE, at100(occasion)))
        .extracting(IncidentDiffTest::describe)
        .containsExactly(message);
  }

  @ParameterizedTest
  @CsvSource({"OVERDUE, 105", "ARRIVING, 110", "SUPERSEDED, 110"})
  void anEarlierEndShortensAHoldUnlessARewindIsToFollow(IncidentDiff.Input input, long until) {
    var fold = new IncidentDiff.Fold(Optional.empty(), List.of(new Span(at(10), at(45))));
    var held = LedgerEntry.of(at(10), new LedgerEntry.Held(at(50), at(110)), at(50));

    assertThat(
            IncidentDiff.decide(
                fold, List.of(held), input, at100(IncidentDiff.Occasion.EVALUATION)))
        .extracting(message -> ((LedgerEntry.Held) message.entry().status()).until())
        .containsExactly(at(until));
  }

  @Test
  void aRewindResolvesAnAlertThatIsPendingAgain() {
    var fold =
        new IncidentDiff.Fold(
            Optional.of(new AlertState.Pending(at(90))), List.of(new Span(at(10), at(80))));
    var open = LedgerEntry.of(at(10), new LedgerEntry.Open(), at(10));

    assertThat(
            IncidentDiff.decide(
                fold,
                List.of(open),
                IncidentDiff.Input.COMPLETE,
                at100(IncidentDiff.Occasion.REWIND)))
        .extracting(IncidentDiffTest::describe)
        .containsExactly("RESOLVED 10 Closed");
  }

  /// One side of a partition has sent 10 to 80 as one incident, and the other has resolved it.
  @ParameterizedTest
  @CsvSource({"30, true", "60, false"})
  void anIncidentAfterTheOtherSidesResolutionIsMissed(long resolvedAt, boolean isMissed) {
    var open = new LedgerEntry.Open();
    List<LedgerEntry> ledger =
        List.of(
            LedgerEntry.of(at(10), open, at(10))
                .with(new LedgerEntry.Closed(at(80), false), at(80)),
            LedgerEntry.of(at(15), open, at(15))
                .with(new LedgerEntry.Closed(at(30), false), at(resolvedAt)));
    var fold =
        new IncidentDiff.Fold(
            Optional.empty(), List.of(new Span(at(10), at(30)), new Span(at(50), at(80))));

    List<IncidentDiff.Message> sent =
        IncidentDiff.decide(
            fold, ledger, IncidentDiff.Input.COMPLETE, at100(IncidentDiff.Occasion.REWIND));

    assertThat(sent.stream().map(IncidentDiffTest::describe).anyMatch("MISSED 50 Closed"::equals))
        .isEqualTo(isMissed);
  }

  private static String describe(IncidentDiff.Message message) {
    return message.kind()
        + " "
        + message.entry().start().getEpochSecond()
        + " "
        + message.entry().status().getClass().getSimpleName();
  }

  private static IncidentDiff.Situation at100(IncidentDiff.Occasion occasion) {
    return at100(occasion, false, Optional.empty(), Instant.MAX);
  }

  private static IncidentDiff.Situation at100(
      IncidentDiff.Occasion occasion,
      boolean awaitsPeers,
      Optional<Span> lastCutOff,
      Instant unconfirmedSince) {
    return new IncidentDiff.Situation(
        occasion,
        at(100),
        at(100),
        false,
        Duration.ofSeconds(60),
        awaitsPeers,
        lastCutOff,
        unconfirmedSince);
  }

  private static IncidentDiff.Situation justRejoined(IncidentDiff.Occasion occasion) {
    return at100(occasion, true, Optional.of(new Span(at(35), at(95))), Instant.MAX);
  }

  @ParameterizedTest
  @CsvSource({
    "true, MISSED 50 Closed;FOUND_LATE 90 Open",
    "false, RESOLVED 60 Closed;MISSED 50 Closed"
  })
  void anIncidentBeforeOneThatIsResolvedIsNotHeld(boolean fires, String messages) {
    var resolved = LedgerEntry.of(at(60), new LedgerEntry.Closed(at(70), false), at(70));
    var fold =
        new IncidentDiff.Fold(
            fires
                ? Optional.<AlertState>of(new AlertState.Firing(at(90), at(90), Optional.empty()))
                : Optional.empty(),
            List.of(new Span(at(50), at(60))));

    assertThat(
            IncidentDiff.decide(
                fold,
                List.of(resolved),
                IncidentDiff.Input.OVERDUE,
                at100(IncidentDiff.Occasion.REWIND)))
        .extracting(IncidentDiffTest::describe)
        .containsExactly(messages.split(";"));
  }

  /// A member opened the first entry just as it was cut off, so its peers never saw it.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          true  | NOTHING 10 Closed, MISSED 60 Closed, FOUND_LATE 90 Open
          false | RESOLVED 10 Closed, RESOLVED 10 Closed, MISSED 60 Closed
          """)
  void anEntryThatAResolvedIncidentFollowsStandsForNoLaterOne(boolean fires, String messages) {
    var ledger =
        List.of(
            LedgerEntry.of(at(10), new LedgerEntry.Open(), at(10)),
            LedgerEntry.of(at(20), new LedgerEntry.Closed(at(50), false), at(50)));
    var fold =
        new IncidentDiff.Fold(
            fires
                ? Optional.<AlertState>of(new AlertState.Firing(at(90), at(90), Optional.empty()))
                : Optional.empty(),
            List.of(new Span(at(60), at(70))));
    var situation = justRejoined(IncidentDiff.Occasion.EVALUATION);
    assertThat(IncidentDiff.decide(fold, ledger, IncidentDiff.Input.COMPLETE, situation))
        .extracting(IncidentDiffTest::describe)
        .containsExactly(messages.split(", "));
  }

  /// The other side of a partition resolved the alert at 50, while this one held it.
  @Test
  void norDoesOneThatBeganInAResolvedIncident() {
    var ledger =
        List.of(
            LedgerEntry.of(at(10), new LedgerEntry.Closed(at(50), false), at(50)),
            LedgerEntry.of(at(20), new LedgerEntry.Held(at(70), at(130)), at(70)));
    var fold =
        new IncidentDiff.Fold(
            Optional.empty(), List.of(new Span(at(10), at(50)), new Span(at(60), at(70))));
    var situation = justRejoined(IncidentDiff.Occasion.REWIND);

    assertThat(IncidentDiff.decide(fold, ledger, IncidentDiff.Input.COMPLETE, situation))
        .extracting(IncidentDiffTest::describe)
        .endsWith("MISSED 60 Closed");
  }

  /// One side of a partition paged at 40, and the other sent the incident from 10 to 30.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          50 | 90 | NOTHING 40 Closed, FOUND_LATE 90 Open
          50 |    | RESOLVED 40 Closed, RESOLVED 40 Closed
          50 | 40 | OPEN 40 Open
          35 | 90 | OPEN 40 Open
          35 |    | OPEN 40 Held
          """)
  void anEarlierIncidentThatWasSentLaterEndsAPageThatTheFoldDidNotHave(
      long sentAt, Long firedAt, String messages) {
    var ledger =
        List.of(
            LedgerEntry.of(at(10), new LedgerEntry.Closed(at(30), false), at(sentAt)),
            LedgerEntry.of(at(40), new LedgerEntry.Open(), at(40)));
    Optional<AlertState> state =
        Optional.ofNullable(firedAt)
            .map(time -> new AlertState.Firing(at(time), at(time), Optional.empty()));
    var fold = new IncidentDiff.Fold(state, List.of());
    var situation = justRejoined(IncidentDiff.Occasion.EVALUATION);

    assertThat(IncidentDiff.decide(fold, ledger, IncidentDiff.Input.SUPERSEDED, situation))
        .extracting(IncidentDiffTest::describe)
        .containsExactly(messages.split(", "));
  }

  /// Its resolution was never sent, so a new owner that lacks the alert's state must still hold it.
  @Test
  void anOvertakenIncidentEndsNoPage() {
    var firing = new AlertState.Firing(at(40), at(40), Optional.empty());
    List<LedgerEntry> ledger =
        IncidentDiff.decide(
                new IncidentDiff.Fold(Optional.of(firing), List.of(new Span(at(10), at(30)))),
                List.of(LedgerEntry.of(at(40), new LedgerEntry.Open(), at(40))),
                IncidentDiff.Input.COMPLETE,
                at100(IncidentDiff.Occasion.REWIND))
            .stream()
            .map(IncidentDiff.Message::entry)
            .toList();
    var withoutState = new IncidentDiff.Fold(Optional.empty(), List.of());
    var situation = justRejoined(IncidentDiff.Occasion.EVALUATION);

    assertThat(IncidentDiff.decide(withoutState, ledger, IncidentDiff.Input.SUPERSEDED, situation))
        .extracting(IncidentDiffTest::describe)
        .containsExactly("OPEN 40 Held");
  }

  /// The incident ended at 30, and samples are overdue. A member that rejoined was cut off for 60.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          30 |  90 | false |    |
          30 |  90 | false | 60 |
          30 |  90 | true  | 80 |  90
          30 |  90 | true  |    |  90
          70 | 130 | false |    |
          70 | 155 | false |    |
          30 | 120 | false |    | 120
             |     | false | 60 | 120
             |     | true  | 95 |  90
          """)
  void nothingRenewsAHoldButItDoesNotEndWithoutPeers(
      Long heldEnd, Long heldUntil, boolean awaitsPeers, Long rejoinedAt, Long until) {
    LedgerEntry.Status before =
        heldEnd == null ? new LedgerEntry.Open() : new LedgerEntry.Held(at(heldEnd), at(heldUntil));
    var situation =
        at100(
            IncidentDiff.Occasion.REWIND,
            awaitsPeers,
            Optional.ofNullable(rejoinedAt).map(end -> new Span(at(end - 60), at(end))),
            Instant.MAX);
    assertThat(
            IncidentDiff.decide(
                new IncidentDiff.Fold(Optional.empty(), List.of(new Span(at(10), at(30)))),
                List.of(LedgerEntry.of(at(10), before, at(10))),
                IncidentDiff.Input.OVERDUE,
                situation))
        .extracting(message -> message.entry().status())
        .containsExactly(
            until == null
                ? new LedgerEntry.Closed(at(30), false)
                : new LedgerEntry.Held(at(30), at(until)));
  }

  /// The page began at 70. The samples that are still missing may confirm it.
  @ParameterizedTest
  @CsvSource({
    "COMPLETE, false, RESOLVED 70 Closed",
    "OVERDUE, false, OPEN 70 Held",
    "OVERDUE, true, RESOLVED 70 Closed;MISSED 10 Closed"
  })
  void anAlertThatNeverFiredIsHeldUnlessARealIncidentWaits(
      IncidentDiff.Input input, boolean waits, String messages) {
    var fold =
        new IncidentDiff.Fold(
            Optional.empty(), waits ? List.of(new Span(at(10), at(30))) : List.of());
    var sent = LedgerEntry.of(at(70), new LedgerEntry.Open(), at(70));
    var situation = at100(IncidentDiff.Occasion.REWIND);

    assertThat(IncidentDiff.decide(fold, List.of(sent), input, situation))
        .extracting(IncidentDiffTest::describe)
        .containsExactly(messages.split(";"));
  }

  /// A held alert gets no first notification, and by its resolution the doubt is forgotten.
  @ParameterizedTest
  @CsvSource({"85, FOUND_LATE 85 Held", "75, OPEN 75 Held"})
  void aNewOwnerHasAnAlertJudgedWhoseStartMayBeLostBeforeItHoldsIt(long start, String message) {
    var fold = new IncidentDiff.Fold(Optional.empty(), List.of(new Span(at(start), at(100))));
    var sent = LedgerEntry.of(at(start), new LedgerEntry.Open(), at(start));
    var situation = at100(IncidentDiff.Occasion.EVALUATION, false, Optional.empty(), at(80));

    assertThat(IncidentDiff.decide(fold, List.of(sent), IncidentDiff.Input.OVERDUE, situation))
        .extracting(IncidentDiffTest::describe)
        .containsExactly(message);
  }

  /// The alert began at 10, and the previous owner's messages after 80 may be lost.
  @ParameterizedTest
  @CsvSource({
    "true, 90, 90, FOUND_LATE 10 Open",
    "false, 90, 90, FOUND_LATE 10 Held",
    "true, 70, 70, OPEN 10 Open",
    "false, 10, 90, OPEN 10 Held"
  })
  void aNewOwnerRepeatsThatAnAlertWasFoundLate(
      boolean fires, long openedAt, long updatedAt, String message) {
    var fold =
        fires
            ? new IncidentDiff.Fold(
                Optional.of(new AlertState.Firing(at(10), at(10), Optional.empty())), List.of())
            : new IncidentDiff.Fold(Optional.empty(), List.of(new Span(at(10), at(50))));
    LedgerEntry.Status status =
        fires ? new LedgerEntry.Open() : new LedgerEntry.Held(at(50), at(110));
    var sent = new LedgerEntry(at(10), at(10), at(openedAt), false, status, at(updatedAt));
    var situation = at100(IncidentDiff.Occasion.EVALUATION, false, Optional.empty(), at(80));

    assertThat(IncidentDiff.decide(fold, List.of(sent), IncidentDiff.Input.OVERDUE, situation))
        .extracting(IncidentDiffTest::describe)
        .containsExactly(message);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          OVERDUE  | FOUND_LATE 60 Held
          COMPLETE | RESOLVED 90 Closed, MISSED 60 Closed
          """)
  void anExtraPageContinuesAnIncidentThatMayHaveEndedForLackOfSamples(
      IncidentDiff.Input input, String messages) {
    var extra = LedgerEntry.of(at(90), new LedgerEntry.Open(), at(90));
    var fold = new IncidentDiff.Fold(Optional.empty(), List.of(new Span(at(60), at(80))));

    assertThat(
            IncidentDiff.decide(fold, List.of(extra), input, at100(IncidentDiff.Occasion.REWIND)))
        .extracting(IncidentDiffTest::describe)
        .containsExactly(messages.split(", "));
  }

  @Test
  void aMissedEvaluationDoesNotEndAnIncidentThatBeganAfterIt() {
    var sent = LedgerEntry.of(at(115), new LedgerEntry.Open(), at(115));
    var situation =
        new IncidentDiff.Situation(
            IncidentDiff.Occasion.CATCH_UP,
            at(100),
            at(130),
            true,
            Duration.ZERO,
            false,
            Optional.empty(),
            Instant.MAX);
    var pending = new IncidentDiff.Fold(Optional.of(new AlertState.Pending(at(90))), List.of());

    assertThat(IncidentDiff.decide(pending, List.of(sent), IncidentDiff.Input.COMPLETE, situation))
        .isEmpty();
  }

  /// A slow evaluation is no missed one, and a failover is no delay.
  @ParameterizedTest
  @CsvSource({
    "true, 160, COMPLETE, 100002",
    "true, 160, OVERDUE, 100002",
    "true, 107, COMPLETE, 100000",
    "false, 160, COMPLETE, 100000",
    "false, 160, OVERDUE, 100000"
  })
  void anEndIsDatedLaterIfItsEvaluationWasMissed(
      boolean missed, long now, IncidentDiff.Input input, long date) {
    var sent = LedgerEntry.of(at(10), new LedgerEntry.Open(), at(10));
    var situation =
        new IncidentDiff.Situation(
            IncidentDiff.Occasion.EVALUATION,
            at(100),
            at(now),
            missed,
            Duration.ofSeconds(60),
            false,
            Optional.empty(),
            Instant.MAX);
    var ended = new IncidentDiff.Fold(Optional.empty(), List.of(new Span(at(10), at(100))));

    assertThat(IncidentDiff.decide(ended, List.of(sent), input, situation))
        .extracting(IncidentDiff.Message::updatedAt)
        .containsExactly(Instant.ofEpochMilli(date));
  }

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }
}
