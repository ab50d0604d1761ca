package tocsin.server.cli.rules;

import tocsin.config.rules.RuleTemplates;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleGroupSpec;

/// Checks the syntax of rule expressions without a storage.
public final class RuleSyntax {
  private RuleSyntax() {}

  public static ExpressionSyntax of(ParserOptions options) {
    return RuleTemplates.checking(text -> Parser.parse(text, options));
  }

  /// Also accepts the groups that only a `query` storage can evaluate, or only a tenant can have.
  public static ExpressionSyntax forAnyStorage(ParserOptions options, QueryLanguage language) {
    return RuleTemplates.checking(
        new ExpressionSyntax() {
          @Override
          public void check(String text) {
            var _ = Parser.parse(text, options);
          }

          @Override
          public ExpressionSyntax ofGroup(
              String file, String group, RuleGroupSpec.Extensions extensions) {
            return language == QueryLanguage.PROMQL && !extensions.logsQl()
                ? this
                : ExpressionSyntax.unparsed(extensions.logsQl() ? QueryLanguage.LOGSQL : language);
          }
        });
  }
}
