package tocsin.server.cli.rules;

import tocsin.config.rules.RuleTemplates;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.ExpressionSyntax;

/// Checks the syntax of rule expressions without a storage.
public final class RuleSyntax {
    private RuleSyntax() {}

    public static ExpressionSyntax of(ParserOptions options) {
        return RuleTemplates.checking(text -> Parser.parse(text, options));
    }
}
