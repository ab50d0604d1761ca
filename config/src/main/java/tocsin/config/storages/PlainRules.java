package tocsin.config.storages;

import tocsin.config.settings.Storages;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;

/// Tells the rules that explanations and replays can evaluate from those that only their storage
/// can.
public final class PlainRules {
  private PlainRules() {}

  /// Whether a rule is PromQL, and its group adds nothing to its queries.
  public static boolean isPlain(Storages storages, RuleGroupSpec group, RuleSpec rule) {
    QueryLanguage language = storages.language(group);
    return !language.readsLogs()
        && !group.extensions().changesRequests()
        && (language == QueryLanguage.PROMQL || parses(rule.expression()));
  }

  private static boolean parses(String expression) {
    try {
      var _ = Parser.parse(expression, ParserOptions.SERVER);
      return !Parser.hasUnquotedUtf8Names(expression);
    } catch (IllegalArgumentException _) {
      return false;
    }
  }
}
