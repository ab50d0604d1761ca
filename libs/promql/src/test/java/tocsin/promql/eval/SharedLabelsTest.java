package tocsin.promql.eval;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;

/// Plans share the label sets that remain when a metric name is dropped.
class SharedLabelsTest {
  @Test
  void seriesThatDifferOnlyInNameShareTheirOtherLabels() {
    Labels first = Relabel.withoutMetadata(Labels.of("__name__", "a", "shared", "yes"));
    Labels second = Relabel.withoutMetadata(Labels.of("__name__", "b", "shared", "yes"));

    assertThat(second).isSameAs(first).isEqualTo(Labels.of("shared", "yes"));
  }

  @Test
  void labelSetsWithEqualHashesStayApart() {
    Labels one = Labels.of("key", "Aa");
    Labels other = Labels.of("key", "BB");
    assertThat(one).hasSameHashCodeAs(other);

    assertThat(SharedLabels.of(one)).isEqualTo(one);
    assertThat(SharedLabels.of(other)).isEqualTo(other);
  }
}
