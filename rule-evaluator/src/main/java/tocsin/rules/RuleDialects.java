package tocsin.rules;

import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The keys that Thanos, Mimir and vmalert add to rule files. A key is accepted if its value asks
/// for what Tocsin does anyway; otherwise the error names the dialect.
final class RuleDialects {
    private static final String STORAGES = "configure a storage for the group in tocsin.yml";
    private static final String REMOVE = "remove it";

    /// A key of another program.
    ///
    /// @param honoured the values that describe Tocsin's behaviour, in lower case
    private record Key(String name, String dialect, Set<String> honoured, String advice) {}

    private static final List<Key> GROUP =
            List.of(
                    new Key(
                            "partial_response_strategy",
                            "Thanos",
                            Set.of("", "warn", "abort"),
                            "use warn or abort"),
                    new Key("source_tenants", "Mimir", Set.of(), STORAGES),
                    new Key("align_evaluation_time_on_interval", "Mimir", Set.of("false"), REMOVE),
                    new Key(
                            "type",
                            "vmalert",
                            Set.of("", "prometheus"),
                            "only prometheus is supported"),
                    new Key(
                            "concurrency",
                            "vmalert",
                            Set.of("0", "1"),
                            "use evaluation.concurrency in tocsin.yml"),
                    new Key("eval_offset", "vmalert", Set.of(), REMOVE),
                    new Key("eval_alignment", "vmalert", Set.of("false"), REMOVE),
                    new Key("params", "vmalert", Set.of(), STORAGES),
                    new Key("headers", "vmalert", Set.of(), STORAGES),
                    new Key("tenant", "vmalert", Set.of(""), STORAGES),
                    new Key(
                            "extra_filter_labels",
                            "vmalert",
                            Set.of(),
                            "add the matchers to the expressions"),
                    new Key("notifier_headers", "vmalert", Set.of(), "use alerting in tocsin.yml"),
                    new Key("debug", "vmalert", Set.of("false"), REMOVE));
    private static final List<Key> RULE =
            List.of(
                    new Key("debug", "vmalert", Set.of("false"), REMOVE),
                    new Key("update_entries_limit", "vmalert", Set.of(), REMOVE));

    private RuleDialects() {}

    /// `query_offset`, which Mimir also calls `evaluation_delay` and vmalert `eval_delay`.
    static Optional<Duration> queryOffset(Fields group) {
        List<Duration> offsets =
                Stream.of("query_offset", "evaluation_delay", "eval_delay")
                        .flatMap(key -> group.duration(key).stream())
                        .distinct()
                        .toList();
        if (offsets.size() > 1) {
            group.problem(
                    "query_offset",
                    "query_offset, Mimir's evaluation_delay and vmalert's eval_delay are one"
                            + " setting; keep one");
        }
        return offsets.stream().findFirst();
    }

    static void checkGroup(Fields group) {
        GROUP.forEach(key -> check(group, key));
    }

    static void checkRule(Fields rule) {
        RULE.forEach(key -> check(rule, key));
    }

    private static void check(Fields fields, Key key) {
        if (fields.keys().contains(key.name())
                && !fields.node(key.name()).map(value -> isHonoured(key, value)).orElse(true)) {
            fields.problem(
                    key.name(),
                    "\"%s\" is a %s extension that Tocsin cannot honour; %s"
                            .formatted(key.name(), key.dialect(), key.advice()));
        }
    }

    private static boolean isHonoured(Key key, YamlNode value) {
        return switch (value) {
            case YamlNode.Scalar scalar ->
                    key.honoured().contains(scalar.text().toLowerCase(Locale.ROOT));
            case YamlNode.Sequence list -> list.items().isEmpty();
            case YamlNode.Mapping map -> map.entries().isEmpty();
        };
    }
}
