package tocsin.server.rulecheck;

import tocsin.server.explain.Cause;

/// A problem of one rule.
///
/// @param isError whether it keeps the rule from working, as opposed to being suspicious
public record Finding(boolean isError, Cause cause) {
    static Finding error(Cause cause) {
        return new Finding(true, cause);
    }

    static Finding warning(Cause cause) {
        return new Finding(false, cause);
    }

    public String severity() {
        return isError ? "error" : "warning";
    }
}
