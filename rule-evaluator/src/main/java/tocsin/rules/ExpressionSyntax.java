package tocsin.rules;

/// Validates expressions without a storage.
@FunctionalInterface
public interface ExpressionSyntax {
  /// Validates an expression.
  ///
  /// @throws IllegalArgumentException with the parser's message and position
  void check(String text);

  /// The syntax of a group's expressions, which depends on its storage.
  ///
  /// @throws IllegalArgumentException if that storage cannot evaluate the group
  default ExpressionSyntax ofGroup(String file, String group, RuleGroupSpec.Extensions extensions) {
    if (extensions.logsQl()) {
      throw new IllegalArgumentException(
          "\"type: vlogs\" needs a query storage with \"language: logsql\"");
    }
    if (extensions.changesRequests()) {
      throw new IllegalArgumentException("\"params\" and \"headers\" need a query storage");
    }
    if (!extensions.sourceTenants().isEmpty()) {
      throw new IllegalArgumentException(
          "\"source_tenants\" needs a tenant's group in Mimir's configuration API, on the"
              + " embedded store");
    }
    return this;
  }

  /// The syntax of a language that only its server parses.
  static ExpressionSyntax unparsed(QueryLanguage language) {
    return new ExpressionSyntax() {
      @Override
      public void check(String text) {}

      @Override
      public boolean readsLogs() {
        return language.readsLogs();
      }
    };
  }

  /// Whether the expressions query logs.
  default boolean readsLogs() {
    return false;
  }

  /// Whether a valid template calls the function `logs`.
  default boolean quotesLogs(String template) {
    return false;
  }

  /// Validates a template of an alerting rule.
  ///
  /// @throws IllegalArgumentException with the same message as Prometheus
  default void checkTemplate(String alert, String text) {
    // By default, templates are not checked.
  }
}
