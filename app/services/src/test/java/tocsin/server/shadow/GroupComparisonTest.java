package tocsin.server.shadow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.replica.Codec;

class GroupComparisonTest {
  private final List<Observation> all = new ArrayList<>();

  private void sent(boolean byAlertmanager, int second, String diagnosis, String... instances) {
    List<Labels> firing = Stream.of(instances).map(each -> Labels.of("instance", each)).toList();
    Observation observation =
        Observation.of(
            byAlertmanager,
            Instant.ofEpochSecond(second),
            new GroupNotification("pager", "{}:{}", firing, List.of(), 0),
            firing.stream().filter(each -> !each.get("instance").startsWith("mistake")).toList(),
            diagnosis);
    Codec<Observation> codec = ObservationSchema.MAP.values();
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
            "missing: Different alerts: Tocsin notified 1 firing and 0 resolved 1s" + " later",
            "extra: Inhibited");
  }

  private List<String> results() {
    return at(99_999).stream().map(row -> row.split(":", -1)[0]).toList();
  }

  @Test
  void aMutedResolutionAndTheRepeatsThatItMovesAreDeliberate() {
    sent(true, 0, "", "a", "b");
    sent(false, 0, "", "a", "b");
    sent(false, 3000, Difference.MUTED_RESOLUTION.text(), "a");
    sent(true, 14_400, "", "a");
    sent(false, 17_400, "", "a");
    sent(true, 20_000, "", "a", "c");
    assertThat(results())
        .containsExactly("matching", "deliberate", "deliberate", "deliberate", "missing");
  }

  @Test
  void theTimerThatTheEndOfAMuteMovesIsDeliberateUntilBothAgree() {
    sent(false, 0, Difference.MUTE_ENDED.text(), "a");
    sent(true, 100, "", "a");
    sent(true, 400, "", "a", "b");
    sent(false, 600, "", "a", "b");
    sent(true, 700, "Silenced", "a", "b", "c");
    sent(true, 5000, "", "d");
    sent(false, 5000, "", "d");
    sent(true, 9000, "", "e");
    sent(false, 9200, "", "e");
    assertThat(results()).containsExactly("matching", "deliberate", "missing", "matching", "late");
  }

  @Test
  void aCopyThatLacksOnlyTheChosenAlertIsDeliberate() {
    sent(true, 0, "", "a");
    sent(false, 1, Difference.CYCLE.text(), "a", "chosen");
    sent(true, 300, "", "a", "b", "c");
    assertThat(results()).containsExactly("deliberate", "deliberate", "missing");
  }

  @Test
  void aDifferenceDoesNotExcuseRepeatsThatOnlyAlertmanagerSends() {
    sent(false, 0, Difference.MUTED_RESOLUTION.text(), "a");
    sent(true, 10_000, "", "a");
    sent(true, 24_400, "", "a");
    assertThat(results()).containsExactly("deliberate", "deliberate", "missing");
  }

  @Test
  void aDifferenceDoesNotExcuseRepeatsThatOnlyTocsinSends() {
    sent(false, 0, Difference.MUTED_RESOLUTION.text(), "a");
    sent(true, 10_000, "", "a");
    sent(false, 14_400, "", "a");
    sent(false, 18_000, "", "a");
    assertThat(results()).containsExactly("deliberate", "deliberate", "deliberate", "extra");
  }

  @Test
  void aCycleDoesNotExcuseTheMissingRepeatsOfOtherAlerts() {
    sent(true, 0, "", "a");
    sent(false, 1, Difference.CYCLE.text(), "a", "chosen");
    sent(true, 14_400, "", "a");
    sent(true, 28_800, "", "a");
    assertThat(results()).containsExactly("deliberate", "deliberate", "deliberate", "missing");
  }

  @Test
  void aMovedRepeatMayLackAnAlertThatHasBeenMutedSince() {
    sent(false, 0, Difference.MUTED_RESOLUTION.text(), "a", "muted");
    sent(true, 10_000, Observation.NOTHING_NEW, "a");
    sent(true, 20_000, "", "new");
    assertThat(results()).containsExactly("deliberate", "deliberate", "missing");
  }

  @Test
  void aForgottenInhibitorAndTheTimersThatItMovesAreDeliberate() {
    sent(true, 0, Difference.FORGOTTEN_INHIBITOR.text(), "a", "mistake");
    sent(false, 1, "", "a");
    sent(true, 3000, Difference.FORGOTTEN_INHIBITOR.text(), "a", "mistake", "mistake2");
    sent(false, 14_400, "", "a");
    sent(true, 17_400, "", "a");
    assertThat(results()).hasSize(4).containsOnly("deliberate");
  }

  @Test
  void aForgottenInhibitorExcusesNeitherAnotherAlertNorItsRepeats() {
    sent(true, 0, "", "a");
    sent(false, 1, "", "a");
    sent(true, 3000, Difference.FORGOTTEN_INHIBITOR.text(), "a", "mistake");
    sent(true, 17_400, Difference.FORGOTTEN_INHIBITOR.text(), "a", "mistake");
    sent(true, 20_000, Difference.FORGOTTEN_INHIBITOR.text(), "a", "b", "mistake");
    assertThat(results()).containsExactly("matching", "deliberate", "missing", "missing");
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
        List.of("", "[]", "{", "{\"alerts\":[1]}", "{\"alerts\":[{\"status\":\"firing\"}]}")) {
      assertThatThrownBy(() -> AlertmanagerJson.webhook(AlertmanagerJson.parse(body)))
          .isInstanceOf(IllegalArgumentException.class);
    }
  }
}
