package tocsin.labels;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LabelsTest {
  @Test
  void labelsAreSortedByNameAndAnEmptyValueIsNoLabel() {
    Labels labels = Labels.of("job", "node", "env", "prod", "team", "");
    assertThat(labels).hasToString("{env=\"prod\", job=\"node\"}");
    assertThat(labels.get("team")).isEmpty();
    assertThat(labels.has("team")).isFalse();
    assertThat(labels).isEqualTo(Labels.of(Map.of("env", "prod", "job", "node")));
  }

  @Test
  void selectionsKeepTheOrder() {
    Labels labels = Labels.of("a", "1", "b", "2", "c", "3");
    assertThat(labels.retain(List.of("c", "a"))).hasToString("{a=\"1\", c=\"3\"}");
    assertThat(labels.without(List.of("b"))).hasToString("{a=\"1\", c=\"3\"}");
    assertThat(labels.with("b", "")).isEqualTo(labels.without(List.of("b")));
    assertThat(labels.filter(_ -> true)).isSameAs(labels);
  }

  @Test
  void namesThatAreNotLegacyAreQuoted() {
    assertThat(Labels.of("host.name", "a\"b\n")).hasToString("{\"host.name\"=\"a\\\"b\\n\"}");
  }

  @ParameterizedTest
  @CsvSource({
    "9266ef3da838ad95, job, foo, severity, warning",
    "0223b772b51c29e1, alertname, alert1, severity, critical",
  })
  void fingerprintsAreThoseOfAlertmanager(
      String fingerprint, String name1, String value1, String name2, String value2) {
    assertThat(Labels.of(name2, value2, name1, value1).fingerprint()).hasToString(fingerprint);
  }

  @Test
  void aFingerprintReadsBackFromItsDigits() {
    assertThat(Labels.EMPTY.fingerprint()).hasToString("cbf29ce484222325");
    assertThat(Fingerprint.parse("cbf29ce484222325")).isEqualTo(Labels.EMPTY.fingerprint());
  }

  @Test
  void stringsAreOrderedAsTheirBytes() {
    forAll(input -> {
      String a = input.name();
      String b = input.value();
      byte[] bytesOfA = a.getBytes(StandardCharsets.UTF_8);
      byte[] bytesOfB = b.getBytes(StandardCharsets.UTF_8);
      if (LabelNames.isUtf8(a + "x") && LabelNames.isUtf8(b + "x")) {
        int byBytes = Arrays.compareUnsigned(bytesOfA, bytesOfB);
        assertThat(Integer.signum(Labels.BYTE_ORDER.compare(a, b)))
            .isEqualTo(Integer.signum(byBytes));
      }
    });
  }

  @Test
  void equalMapsGiveEqualLabels() {
    forAll(input -> {
      Map<String, String> values = input.values();
      Labels labels = Labels.of(values);
      assertThat(labels).isEqualTo(labels.toBuilder().build());
      assertThat(labels.hashCode()).isEqualTo(Labels.of(values).hashCode());
      assertThat(labels.toMap())
          .allSatisfy((name, value) -> assertThat(labels.get(name)).isEqualTo(value));
    });
  }

  @Test
  void changingOneLabelEqualsBuildingTheResult() {
    forAll(input -> {
      Labels labels = Labels.of(input.values());
      String changed =
          input.present() && !labels.isEmpty() ? labels.name(labels.size() / 2) : input.name();
      for (String to : new String[] {input.value(), ""}) {
        Labels expected = labels.toBuilder().set(changed, to).build();
        assertThat(labels.with(changed, to)).isEqualTo(expected).hasSameHashCodeAs(expected);
      }
    });
  }

  private record Input(Map<String, String> values, String name, String value, boolean present) {}

  /// The testkit depends on this module, so its generators are not available here.
  private static void forAll(Consumer<Input> property) {
    for (int seed = 0; seed < 1000; seed++) {
      var random = new SplittableRandom(seed);
      var values = new TreeMap<String, String>();
      for (int left = size(random); left > 0; left--) {
        values.put(text(random), text(random));
      }
      String prefix = random.nextBoolean() ? "" : text(random);
      var input =
          new Input(values, prefix + text(random), prefix + text(random), random.nextBoolean());
      assertThatCode(() -> property.accept(input))
          .as("seed %d, input %s", seed, input)
          .doesNotThrowAnyException();
    }
  }

  /// Up to 255, and often 0 or 1.
  private static int size(SplittableRandom random) {
    return random.nextInt(256) >> random.nextInt(9);
  }

  /// Half of the characters are at the boundaries of UTF-8 and UTF-16.
  private static String text(SplittableRandom random) {
    int[] edges = {0, ' ', 0x7f, 0x80, 0x7ff, 0x800, 0xd7ff, 0xe000, 0xffff, 0x10000, 0x10ffff};
    int bound = random.nextBoolean() ? 0x10000 : 0x110000;
    var text = new StringBuilder();
    for (int left = size(random); left > 0; left--) {
      text.appendCodePoint(
          random.nextBoolean() ? edges[random.nextInt(edges.length)] : random.nextInt(bound));
    }
    return text.toString();
  }
}
