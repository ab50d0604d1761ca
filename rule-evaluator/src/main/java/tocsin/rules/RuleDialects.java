package tocsin.rules;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.duration.FractionalDuration;
import tocsin.labels.Quoting;
import tocsin.labels.TenantHeader;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// The keys that Thanos, Mimir and vmalert add to rule files. A key that changes results is
/// honoured or refused by name, and one that only tunes the other program gives a warning.
final class RuleDialects {
  private static final String STORAGES = "configure a storage for the group in tocsin.yml";
  private static final String DEBUG = "the console shows each evaluation of a rule";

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
          new Key(
              "type",
              "vmalert",
              Set.of("", "prometheus", "vlogs"),
              "only prometheus and vlogs are supported"),
          new Key("tenant", "vmalert", Set.of(""), STORAGES),
          new Key(
              "extra_filter_labels", "vmalert", Set.of(), "add the matchers to the expressions"),
          new Key("notifier_headers", "vmalert", Set.of(), "use alerting in tocsin.yml"));

  private RuleDialects() {}

  /// A duration, which vmalert allows to have a fraction.
  static Optional<Duration> duration(Fields fields, String key) {
    return fields.node(key).orElse(null) instanceof YamlNode.Scalar value
            && value.text().contains(".")
        ? fields.parsed(key, FractionalDuration::parse)
        : fields.duration(key);
  }

  /// `query_offset`, which Mimir also calls `evaluation_delay` and vmalert `eval_delay`.
  static Optional<Duration> queryOffset(Fields group) {
    List<Duration> offsets =
        Stream.of("query_offset", "evaluation_delay", "eval_delay")
            .flatMap(key -> duration(group, key).stream())
            .distinct()
            .toList();
    if (offsets.size() > 1) {
      group.problem(
          "query_offset",
          new Diagnostic(
              "query_offset, Mimir's evaluation_delay and vmalert's eval_delay are one setting",
              "keep one"));
    }
    return offsets.stream().findFirst();
  }

  static RuleGroupSpec.Extensions extensions(Fields group) {
    GROUP.forEach(key -> check(group, key));
    if (group.integer("concurrency").orElse(0L) > 1) {
      group.ignored("concurrency", "use evaluation.concurrency in tocsin.yml");
    }
    group.ignored("debug", DEBUG);
    boolean aligned =
        Stream.of("eval_alignment", "align_evaluation_time_on_interval")
            .map(group::bool)
            .toList()
            .contains(Optional.of(true));
    return new RuleGroupSpec.Extensions(
        group.node("type").orElse(null) instanceof YamlNode.Scalar type
            && type.text().equalsIgnoreCase("vlogs"),
        group
            .parsed("eval_offset", FractionalDuration::parseSigned)
            .or(() -> aligned ? Optional.of(Duration.ZERO) : Optional.empty()),
        parameters(group),
        headers(group),
        sourceTenants(group),
        group.bool("paused").orElse(false));
  }

  private static List<String> sourceTenants(Fields group) {
    List<String> tenants = group.texts("source_tenants");
    tenants.stream()
        .filter(name -> !TenantHeader.isValid(name))
        .forEach(name ->
            group.problem(
                "source_tenants", Quoting.quote(name) + " is not the name of one tenant"));
    return tenants.stream().filter(TenantHeader::isValid).toList();
  }

  private static Map<String, List<String>> parameters(Fields group) {
    var parameters = new HashMap<String, List<String>>();
    group
        .fields("params")
        .ifPresent(
            fields -> fields.keys().forEach(name -> parameters.put(name, fields.texts(name))));
    // Tocsin sends it anyway.
    parameters.remove("nocache");
    for (String name : List.of("query", "time", "start", "end")) {
      if (parameters.containsKey(name)) {
        group.problem("params", "the parameter \"" + name + "\" is set by each evaluation");
      }
    }
    return parameters;
  }

  private static Map<String, String> headers(Fields group) {
    var headers = new HashMap<String, String>();
    for (String line : group.texts("headers")) {
      String[] parts = line.split(":", 2);
      if (parts.length == 2 && parts[0].strip().matches("[\\w-]+")) {
        headers.put(parts[0].strip(), parts[1].strip());
      } else {
        group.problem("headers", "expected each header as \"Name: value\"");
      }
    }
    return headers;
  }

  static void checkRule(Fields rule) {
    rule.keys().stream()
        .filter(Set.of("debug", "update_entries_limit")::contains)
        .forEach(key -> rule.ignored(key, DEBUG));
  }

  private static void check(Fields fields, Key key) {
    if (fields.keys().contains(key.name())
        && !fields.node(key.name()).map(value -> isHonoured(key, value)).orElse(true)) {
      fields.problem(
          key.name(),
          new Diagnostic(
              "\"%s\" is a %s extension that Tocsin cannot honour"
                  .formatted(key.name(), key.dialect()),
              key.advice()));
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
