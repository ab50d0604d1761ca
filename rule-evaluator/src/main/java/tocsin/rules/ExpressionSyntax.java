package tocsin.rules;

/// Validates expressions without a storage.
@FunctionalInterface
public interface ExpressionSyntax {
    /// Validates an expression.
    ///
    /// @throws IllegalArgumentException with the parser's message and position
    void check(String text);

    /// Validates a template of an alerting rule.
    ///
    /// @throws IllegalArgumentException with the same message as Prometheus
    default void checkTemplate(String alert, String text) {
        // By default, templates are not checked.
    }
}
