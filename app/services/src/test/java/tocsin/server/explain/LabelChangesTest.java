package tocsin.server.explain;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.server.explain.RuleSource.Value;

class LabelChangesTest {
  private static Value alert(String host, String error, int... seconds) {
    return new Value(
        Labels.of("host", host, "error", error),
        0,
        IntStream.of(seconds).mapToObj(Instant::ofEpochSecond).toList());
  }

  private static Optional<LabelChanges.Found> find(Value... states) {
    return new LabelChanges(List.of(states), Duration.ofSeconds(1), Duration.ofSeconds(3)).find();
  }

  @Test
  void namesOnlyTheLabelThatChangesEvenIfItsValuesRecur() {
    LabelChanges.Found found =
        find(
                alert("a", "x", 1, 2, 4),
                alert("a", "y", 3, 5),
                alert("b", "z1", 1, 3, 5),
                alert("b", "z2", 2, 4))
            .orElseThrow();

    assertThat(found.labels()).containsExactly("error");
    assertThat(found.every()).hasSeconds(2);
  }

  @Test
  void separateBlipsAreNoChanges() {
    assertThat(find(alert("a", "x", 1), alert("b", "x", 3), alert("c", "x", 5), alert("d", "x", 7)))
        .isEmpty();
  }

  @Test
  void alertsThatLastLongEnoughToFireAreNotReported() {
    assertThat(
            find(
                alert("a", "w", 1),
                alert("a", "x", 2, 3, 4, 5),
                alert("a", "y", 6),
                alert("a", "z", 7)))
        .isEmpty();
  }

  @Test
  void anAlertThatWillFireComesFirst() {
    assertThat(find(alert("a", "x", 1, 3), alert("a", "y", 2, 4), alert("b", "x", 1, 2, 3, 4)))
        .isEmpty();
  }
}
