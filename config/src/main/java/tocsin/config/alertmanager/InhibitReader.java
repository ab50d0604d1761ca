package tocsin.config.alertmanager;

import java.util.ArrayList;
import java.util.List;
import tocsin.config.lint.InhibitLint;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.MatcherParser;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// Reads `inhibit_rules`.
final class InhibitReader {
  private final MatcherFields matchers;

  public InhibitReader(MatcherParser matchers) {
    this.matchers = new MatcherFields(matchers);
  }

  public List<InhibitRule> read(Fields top) {
    var rules = new ArrayList<InhibitRule>();
    List<YamlNode> items = top.items("inhibit_rules");
    for (YamlNode item : items) {
      Fields fields = Fields.of(item, top.problems());
      List<String> equal = fields.texts("equal");
      for (String name : equal) {
        if (!matchers.accepts(name)) {
          fields.problem("equal", "invalid label name \"" + name + "\" in equal list");
        }
      }
      MatcherFields.checkNames(fields, "equal", "that label never limits what the rule mutes");
      rules.add(
          new InhibitRule(
              fields.text("name", ""),
              matchers.read(fields, "source_"),
              matchers.read(fields, "target_"),
              equal));
      fields.done("inhibit_rule");
    }
    InhibitLint.check(rules, items, top.problems());
    return rules;
  }
}
