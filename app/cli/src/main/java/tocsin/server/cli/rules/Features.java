package tocsin.server.cli.rules;

import tocsin.promql.parse.ParserOptions;
import tocsin.server.cli.command.Arguments;

import java.util.List;

/// The features of PromQL that `--enable-feature` names, as promtool has them.
public final class Features {
    private Features() {}

    public static ParserOptions parser(String features) {
        List<String> named = Arguments.words(features);
        return new ParserOptions(
                named.contains("promql-experimental-functions"),
                true,
                true,
                named.contains("promql-binop-fill-modifiers"));
    }

    static boolean delayedNameRemoval(String features) {
        return Arguments.words(features).contains("promql-delayed-name-removal");
    }
}
