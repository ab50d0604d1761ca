package tocsin.server.shadow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

import tocsin.labels.Labels;
import tocsin.replica.Codec;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

class GroupComparisonTest {
    private final List<Observation> all = new ArrayList<>();

    private void sent(boolean byAlertmanager, int second, String diagnosis, String... instances) {
        List<Labels> firing =
                Stream.of(instances).map(each -> Labels.of("instance", each)).toList();
        Observation observation =
                Observation.of(
                        byAlertmanager,
                        Instant.ofEpochSecond(second),
                        new GroupNotification("pager", "{}:{}", firing, List.of(), 0),
                        diagnosis);
        Codec<Observation> codec = new ObservationSchema().values();
        all.add(codec.decode(codec.encode(observation)));
    }

    private List<String> at(int second) {
        return GroupComparison.compare(all, Duration.ofSeconds(30), Instant.ofEpochSecond(second))
                .reversed()
                .stream()
                .map(row -> row.result().label() + ": " + row.reason())
                .toList();
    }

    @Test
    void aCopyIsPendingThenMissingThenLate() {
        sent(true, 0, "Silenced", "a", "b");
        assertThat(at(29)).containsExactly("pending: Waiting for Tocsin");
        assertThat(at(30)).containsExactly("missing: Silenced");
        sent(false, 60, "", "b", "a");
        assertThat(at(60)).containsExactly("late: Tocsin was 1m later. Silenced");
    }

    @Test
    void oneUnpairedRepeatDoesNotShiftTheOthers() {
        sent(true, 0, "", "a");
        sent(false, 299, "", "a");
        sent(true, 300, "", "a");
        assertThat(at(999))
                .containsExactly(
                        "missing: Repeat or duplicate: Tocsin notified the same alerts 4m59s later",
                        "matching: Same firing alerts; Tocsin was 1s earlier");
    }

    @Test
    void otherAlertsInTheSameGroupDoNotMatch() {
        sent(true, 0, "", "a");
        sent(false, 1, "Inhibited", "b");
        assertThat(at(999))
                .containsExactly(
                        "missing: Different alerts: Tocsin notified 1 firing and 0 resolved 1s"
                                + " later",
                        "extra: Inhibited");
    }

    @Test
    void aReceiverWithoutCopiesIsPointedOut() {
        sent(false, 0, "", "a");
        assertThat(at(999))
                .singleElement()
                .asString()
                .startsWith("extra: No copy has arrived for this receiver");
    }

    @Test
    void malformedCopiesAreRejected() {
        for (String body :
                List.of(
                        "",
                        "[]",
                        "{",
                        "{\"alerts\":[1]}",
                        "{\"alerts\":[{\"status\":\"firing\"}]}")) {
            assertThatThrownBy(() -> AlertmanagerJson.webhook(AlertmanagerJson.parse(body)))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}
