package tocsin.rules.internal.state;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tocsin.rules.AlertState;
import tocsin.rules.internal.replicated.AlertTimeline.Span;
import tocsin.rules.internal.replicated.LedgerEntry;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Times are seconds. The comparison is at 100, and the tolerance is 60.
class SenderTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    firing  |       |        | COMPLETE   | OPEN 90 Open
                    firing  |       | open   | COMPLETE   | OPEN 10 Open
                    firing  | 10-20 | held   | COMPLETE   | OPEN 10 Open
                    firing  | 1-5   | open   | COMPLETE   | OVERTAKEN 1 Closed, OPEN 10 Open
                    firing  | 30-40 |        | COMPLETE   | MISSED 30 Closed, OPEN 90 Open
                    firing  | 30-40 |        | SUPERSEDED | OPEN 90 Open
                    none    | 10-80 | open   | COMPLETE   | RESOLVED 10 Closed
                    none    | 10-80 | open   | OVERDUE    | OPEN 10 Held
                    none    | 10-40 | open   | OVERDUE    | RESOLVED 10 Closed
                    pending | 10-80 | open   | COMPLETE   | RESOLVED 10 Closed
                    pending | 10-50 | held   | COMPLETE   | OPEN 10 Held
                    none    | 10-50 | held   | COMPLETE   | RESOLVED 10 Closed
                    none    | 10-80 | held   | COMPLETE   | MISSED 10 Closed
                    none    | 15-80 | closed | COMPLETE   | RESOLVED 10 Closed
                    none    | 60-80 |        | OVERDUE    | OPEN 60 Open, NOTHING 60 Held
                    firing  | 60-80 |        | OVERDUE    | OPEN 60 Open
                    firing  | 30-40 |        | OVERDUE    | MISSED 30 Closed, OPEN 90 Open
                    """)
    void sendsTheDifference(
            String fold, String ended, String ledger, Sender.Input input, String messages) {
        Optional<AlertState> state =
                switch (fold) {
                    case "firing" ->
                            Optional.of(new AlertState.Firing(at(90), at(90), Optional.empty()));
                    case "pending" -> Optional.of(new AlertState.Pending(at(90)));
                    default -> Optional.empty();
                };
        List<Span> incidents =
                Stream.ofNullable(ended)
                        .map(text -> text.split("-"))
                        .map(times ->
                                new Span(
                                        at(Long.parseLong(times[0])), at(Long.parseLong(times[1]))))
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
        var situation =
                new Sender.Situation(
                        Sender.Occasion.EVALUATION,
                        at(100),
                        at(100),
                        Optional.empty(),
                        Duration.ofSeconds(60),
                        Optional.empty(),
                        Instant.MAX);
        assertThat(Sender.decide(new Sender.Fold(state, incidents), entries, input, situation))
                .extracting(each ->
                        each.kind()
                                + " "
                                + each.entry().start().getEpochSecond()
                                + " "
                                + each.entry().status().getClass().getSimpleName())
                .containsExactly(messages.split(", "));
    }

    @Test
    void aMissedEvaluationDoesNotEndAnIncidentThatBeganAfterIt() {
        var sent = LedgerEntry.of(at(115), new LedgerEntry.Open(), at(115));
        var situation =
                new Sender.Situation(
                        Sender.Occasion.CATCH_UP,
                        at(100),
                        at(130),
                        Optional.of(at(130)),
                        Duration.ZERO,
                        Optional.empty(),
                        Instant.MAX);
        var pending = new Sender.Fold(Optional.of(new AlertState.Pending(at(90))), List.of());

        assertThat(Sender.decide(pending, List.of(sent), Sender.Input.COMPLETE, situation))
                .isEmpty();
    }

    private static Instant at(long second) {
        return Instant.ofEpochSecond(second);
    }
}
