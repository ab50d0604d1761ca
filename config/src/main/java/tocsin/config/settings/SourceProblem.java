package tocsin.config.settings;

import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.promql.ExporterLabels;

/// Why some series get no rules of `evaluation.per_source`, or may get the wrong ones.
///
/// @param example one of the series
/// @param text sentences that end with the remedy
public record SourceProblem(Kind kind, Labels example, String text) {
  public enum Kind {
    /// A sender lacks the labels of every entry.
    UNLABELLED,
    /// No entry allows the source.
    EXCLUDED,
    /// The samples do not show which source has sent a series.
    AMBIGUOUS;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static SourceProblem unlabelled(Labels up, List<String> labels) {
    return new SourceProblem(
        Kind.UNLABELLED,
        up,
        "No rules of per_source run for the target %s, because it lacks the label %s. Add that to the external_labels of its sender, or correct per_source.labels."
            .formatted(
                up.without(Set.of(Labels.METRIC_NAME)),
                labels.stream()
                    .filter(name -> !up.has(name))
                    .collect(Collectors.joining(" and "))));
  }

  public static SourceProblem excluded(Labels source, Labels example) {
    return new SourceProblem(
        Kind.EXCLUDED,
        example,
        "No rules of per_source run for the series with %s, because only or matchers exclude them. Allow that source, or stop its sender. If a target has the label itself, rename it in relabel_configs."
            .formatted(source));
  }

  static SourceProblem sharedTarget(Labels value, Labels example, Set<Labels> sources) {
    return new SourceProblem(
        Kind.AMBIGUOUS,
        example,
        "No rules of per_source read the series with %s of the target %s, because %d sources have that target, such as %s. Rename the exporter's label in metric_relabel_configs, or make instance unique. If it is a source of its own, add it to expect."
            .formatted(
                value,
                ExporterLabels.targetOf(example),
                sources.size(),
                sources.stream()
                    .sorted()
                    .limit(2)
                    .map(Labels::toString)
                    .collect(Collectors.joining(" and "))));
  }

  static SourceProblem partlyScraped(Labels value, Labels example) {
    return new SourceProblem(
        Kind.AMBIGUOUS,
        example,
        "%s counts as a source, but it has no up, and another source scrapes its target %s. If it is an exporter's own label, exclude it with per_source.matchers. Otherwise add it to expect."
            .formatted(value, ExporterLabels.targetOf(example)));
  }
}
