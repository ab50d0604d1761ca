package tocsin.storage.otlp;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.storage.head.SeriesLimits;

/// The labels that all points of a resource and scope share. They are translated once, so that the
/// work for a point does not grow with the number of the resource's attributes.
final class OtlpResource {
  private static final String NAME = "service.name";
  private static final String NAMESPACE = "service.namespace";
  private static final String INSTANCE = "service.instance.id";

  private final List<OtlpAttribute> attributes;
  private final OtlpTranslation rules;
  private final OtlpNames names;
  private final Shared shared;
  private final Map<String, String> scope;

  /// An instrumentation scope.
  record Scope(String name, String version, String schema, List<OtlpAttribute> attributes) {}

  /// The labels from the resource's attributes.
  ///
  /// @param identity `job` and `instance`
  /// @param problem why no point can have these labels; empty if it can
  private record Shared(
      Map<String, String> promoted, Map<String, String> identity, String problem) {}

  OtlpResource(List<OtlpAttribute> attributes, OtlpTranslation rules) {
    this.attributes = List.copyOf(attributes);
    this.rules = rules;
    names = new OtlpNames(rules);
    scope = Map.of();
    shared = translate();
  }

  private OtlpResource(OtlpResource resource, Map<String, String> scope) {
    attributes = resource.attributes;
    rules = resource.rules;
    names = resource.names;
    shared = resource.shared;
    this.scope = scope;
  }

  private Shared translate() {
    var promoted = new TreeMap<String, String>();
    try {
      for (OtlpAttribute each : sorted(attributes)) {
        if (rules.promotes(each.name())) {
          promoted.putIfAbsent(names.label(each.name()), each.text());
        }
      }
      dropEmptyAndLimit(promoted);
      return new Shared(promoted, identity(), "");
    } catch (RefusedPointException e) {
      return new Shared(Map.of(), identity(), String.valueOf(e.getMessage()));
    }
  }

  private static void dropEmptyAndLimit(Map<String, String> labels) throws RefusedPointException {
    labels.values().removeIf(String::isEmpty);
    if (labels.size() > SeriesLimits.MAX_LABELS) {
      throw new RefusedPointException(
          labels.size() + " labels, at most " + SeriesLimits.MAX_LABELS);
    }
  }

  /// Returns a copy for the points of a scope.
  OtlpResource of(Scope part) throws RefusedPointException {
    if (!rules.promotesScope() || part.name().isEmpty()) {
      return this;
    }
    var labels = new TreeMap<String, String>();
    labels.put("otel_scope_name", part.name());
    labels.put("otel_scope_version", part.version());
    labels.put("otel_scope_schema_url", part.schema());
    for (OtlpAttribute each : part.attributes()) {
      labels.put(names.label("otel_scope_" + each.name()), each.text());
    }
    dropEmptyAndLimit(labels);
    return new OtlpResource(this, labels);
  }

  /// The labels of a point, without the metric name. Values of attributes with colliding names are
  /// joined.
  Map<String, String> labels(List<OtlpAttribute> own) throws RefusedPointException {
    if (!shared.problem().isEmpty()) {
      throw new RefusedPointException(shared.problem());
    }
    Map<String, String> labels = joined(own);
    shared.promoted().forEach(labels::putIfAbsent);
    labels.putAll(scope);
    labels.putAll(shared.identity());
    refuseTooLarge(labels);
    return labels;
  }

  /// Checked before hashing, because a resource's attributes are repeated for each of its points.
  private static void refuseTooLarge(Map<String, String> labels) throws RefusedPointException {
    long characters = 0;
    for (var label : labels.entrySet()) {
      characters += label.getKey().length() + label.getValue().length();
    }
    if (characters > SeriesLimits.MAX_CHARACTERS) {
      throw new RefusedPointException(
          "labels of more than " + SeriesLimits.MAX_CHARACTERS + " characters");
    }
  }

  private Map<String, String> joined(List<OtlpAttribute> own) throws RefusedPointException {
    var labels = new TreeMap<String, String>();
    var collisions = new HashMap<String, StringBuilder>();
    for (OtlpAttribute each : sorted(own)) {
      String name = names.label(each.name());
      String first = labels.putIfAbsent(name, each.text());
      if (first != null) {
        collisions
            .computeIfAbsent(name, _ -> new StringBuilder(first))
            .append(';')
            .append(each.text());
      }
    }
    collisions.forEach((name, values) -> labels.put(name, values.toString()));
    return labels;
  }

  private static List<OtlpAttribute> sorted(List<OtlpAttribute> list) {
    if (list.size() < 2) {
      return list;
    }
    var sorted = new ArrayList<>(list);
    sorted.sort(Comparator.comparing(OtlpAttribute::name));
    return sorted;
  }

  private Map<String, String> identity() {
    var labels = new HashMap<String, String>();
    Optional<String> name = attribute(NAME);
    Optional<String> namespace = attribute(NAMESPACE);
    name.ifPresent(job -> labels.put("job", namespace.map(space -> space + "/" + job).orElse(job)));
    attribute(INSTANCE).ifPresent(instance -> labels.put("instance", instance));
    return labels;
  }

  private Optional<String> attribute(String name) {
    return attributes.stream()
        .filter(each -> each.name().equals(name))
        .map(OtlpAttribute::text)
        .findFirst();
  }

  /// The labels of `target_info`, if the resource identifies a target and has further attributes.
  Optional<Labels> targetInfo() throws RefusedPointException {
    var included = new ArrayList<OtlpAttribute>();
    boolean any = false;
    for (OtlpAttribute each : attributes) {
      boolean identifies =
          each.name().equals(NAME) || each.name().equals(NAMESPACE) || each.name().equals(INSTANCE);
      any |= !identifies;
      if (!identifies || rules.keepsIdentifying()) {
        included.add(each);
      }
    }
    Map<String, String> labels = joined(included);
    labels.putAll(shared.identity());
    boolean known = labels.containsKey("job") || labels.containsKey("instance");
    return any && known ? Optional.of(named("target_info", labels)) : Optional.empty();
  }

  static Labels named(String metric, Map<String, String> labels) {
    var all = new LabelsBuilder();
    labels.forEach(all::set);
    return all.set(Labels.METRIC_NAME, metric).build();
  }

  static Labels named(String metric, Map<String, String> labels, String extra, String text) {
    return named(metric, labels).toBuilder().set(extra, text).build();
  }
}
