package tocsin.server.shadow.rules;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.relabel.RelabelRule;

/// Relabels a series or an alert of which only some labels are known. A step that depends on any
/// other label drops nothing, and makes its target unknown.
final class PartialLabels {
  /// The value of a label that exists, but may have any value.
  static final String UNKNOWN = "tocsin_unknown";

  private PartialLabels() {}

  /// Empty if the steps drop it, whatever its other labels are.
  static Optional<Labels> relabel(List<RelabelRule> steps, Labels known) {
    Optional<Labels> result = Optional.of(known);
    for (RelabelRule step : steps) {
      result = result.flatMap(labels -> apply(step, labels));
    }
    return result;
  }

  static boolean isKnown(Labels labels, String name) {
    return labels.has(name) && !labels.get(name).contains(UNKNOWN);
  }

  private static Optional<Labels> apply(RelabelRule step, Labels labels) {
    RelabelRule.Terms terms = step.terms();
    String target = terms.result().target();
    boolean isDecided = terms.sources().stream().allMatch(name -> isKnown(labels, name));
    return switch (terms.action()) {
      case LABELMAP, LABELDROP, LABELKEEP -> step.apply(labels);
      case KEEP -> {
        if (isDecided) {
          yield step.apply(labels);
        }
        yield mayMatch(terms, labels) ? Optional.of(labels) : Optional.empty();
      }
      case DROP ->
          isDecided || step.apply(withSources(terms, labels)).isEmpty()
              ? step.apply(labels)
              : Optional.of(labels);
      case KEEPEQUAL, DROPEQUAL ->
          isDecided && isKnown(labels, target) ? step.apply(labels) : Optional.of(labels);
      case REPLACE, HASHMOD, LOWERCASE, UPPERCASE ->
          isDecided
              ? step.apply(labels)
              : Optional.of(mayMatch(terms, labels) ? labels.with(target, UNKNOWN) : labels);
    };
  }

  private static Labels withSources(RelabelRule.Terms terms, Labels labels) {
    var all = labels.toBuilder();
    terms.sources().stream()
        .filter(name -> !labels.has(name))
        .forEach(name -> all.set(name, UNKNOWN));
    return all.build();
  }

  /// Whether the expression can match a text that begins with the known source labels. RE2 does not
  /// tell that.
  @SuppressWarnings("JdkObsolete") // Only hitEnd shows whether more input could match.
  private static boolean mayMatch(RelabelRule.Terms terms, Labels labels) {
    String start =
        terms.sources().stream()
            .takeWhile(name -> isKnown(labels, name))
            .map(name -> labels.get(name) + terms.separator())
            .collect(Collectors.joining());
    try {
      var match = Pattern.compile(terms.regex(), Pattern.DOTALL).matcher(start);
      return terms.regex().contains("[:") || match.matches() || match.hitEnd();
    } catch (PatternSyntaxException _) {
      return true;
    }
  }
}
