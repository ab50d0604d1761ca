package tocsin.server.reload;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;

class InvalidConfigAlertTest {
    /// The seconds at which the alert is sent, if the files are invalid in the given period.
    private static IntStream sent(int from, int to) {
        var alert = new InvalidConfigAlert(Instant.EPOCH);
        return IntStream.range(0, 300)
                .filter(second ->
                        alert.check(
                                        Instant.ofEpochSecond(second),
                                        Optional.of("a.yml:1: wrong")
                                                .filter(_ -> second >= from && second < to))
                                .isPresent());
    }

    @Test
    void aMistakeAtTheStartIsReportedAtOnceAndUntilItIsCorrected() {
        assertThat(sent(0, 70)).containsExactly(0, 30, 60);
    }

    @Test
    void aLaterMistakeIsReportedOnlyIfItLasts() {
        assertThat(sent(101, 120)).isEmpty();
        assertThat(sent(101, 170)).containsExactly(130, 160);
    }
}
