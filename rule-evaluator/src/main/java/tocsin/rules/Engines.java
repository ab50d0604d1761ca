package tocsin.rules;

import java.util.ServiceLoader;

/// Finds the module's [RuleEngine].
final class Engines {
    static final RuleEngine ENGINE =
            ServiceLoader.load(RuleEngine.class, RuleEngine.class.getClassLoader())
                    .findFirst()
                    .orElseThrow(() ->
                            new IllegalStateException(
                                    "META-INF/services/tocsin.rules.RuleEngine is not on the class"
                                            + " path"));

    private Engines() {}
}
