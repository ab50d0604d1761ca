package tocsin.config.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import tocsin.metering.RequestMemory;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Finds the variables of a rule file that are in labels. The file may be valid YAML only once they
/// are expanded, so each is replaced by a word that names its position.
final class RuleLabels {
  private static final Pattern MARK = Pattern.compile("tocsinVariableAt\\d++_");
  private static final Pattern DOCUMENT_START = Pattern.compile("(?m)^(?=---(\\s|$))");

  private final Map<String, Reference> marked = new HashMap<>();
  private final List<Reference> found = new ArrayList<>();

  /// @param offset where it starts in the file
  record Reference(String name, int offset, boolean isQuoted) {}

  private RuleLabels() {}

  /// @param variable matches a reference, and has the name in its first group
  static List<Reference> references(String text, Pattern variable) {
    var search = new RuleLabels();
    // A document with a syntax error must not hide the others.
    for (String document :
        DOCUMENT_START.split(variable.matcher(text).replaceAll(search::mark), -1)) {
      try (var _ = RequestMemory.temporary()) {
        YamlReader.read("", document, new Problems())
            .ifPresent(top -> search.visit(top, /* isLabel= */ false));
      }
    }
    return search.found;
  }

  private String mark(MatchResult reference) {
    String mark = "tocsinVariableAt" + reference.start() + "_";
    marked.put(mark, new Reference(reference.group(1), reference.start(), /* isQuoted= */ false));
    return mark;
  }

  private void visit(YamlNode node, boolean isLabel) {
    switch (node) {
      case YamlNode.Scalar value -> {
        if (isLabel) {
          MARK.matcher(value.text()).results().forEach(mark -> add(mark.group(), value));
        }
      }
      case YamlNode.Sequence list -> list.items().forEach(item -> visit(item, isLabel));
      case YamlNode.Mapping mapping ->
          mapping
              .entries()
              .forEach((key, entry) -> {
                // An alert's name is a label. `labels: %{ALL}` would be invalid as
                // text.
                boolean holdsLabels =
                    entry.value() instanceof YamlNode.Mapping
                        ? key.equals("labels")
                        : key.equals("alert");
                visit(entry.value(), isLabel || holdsLabels);
              });
    }
  }

  private void add(String mark, YamlNode.Scalar in) {
    Reference reference = marked.get(mark);
    if (reference != null) {
      found.add(new Reference(reference.name(), reference.offset(), !in.plain()));
    }
  }
}
