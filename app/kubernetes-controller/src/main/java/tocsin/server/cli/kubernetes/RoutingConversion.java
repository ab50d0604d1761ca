package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import tocsin.labels.LabelNames;

/// Converts the `spec` of an `AlertmanagerConfig` to a team's routes. The server adds the prefixes,
/// `continue` and the namespace's matcher.
///
/// @param beta whether the version is `v1beta1`
record RoutingConversion(ReceiverConversion receivers, boolean beta) {
  private static final List<String> MATCH_TYPES = List.of("=", "!=", "=~", "!~");
  private static final Map<String, String> RENAMED =
      Map.of("sourceMatch", "source_matchers", "targetMatch", "target_matchers");

  Converted convert(Field spec) {
    return mapping(
        spec,
        (key, field) ->
            switch (key) {
              case "route" -> topRoute(field);
              case "receivers" -> Converted.each(field, receivers::convert);
              case "inhibitRules" -> Converted.each(field, this::inhibition);
              default -> Converted.each(field, RoutingConversion::namedInterval);
            },
        "route",
        "receivers",
        "inhibitRules",
        beta ? "timeIntervals" : "muteTimeIntervals");
  }

  /// The server decides whether it continues.
  private Converted topRoute(Field field) {
    Converted.Mapping route = route(field);
    route.entries().remove("continue");
    return route;
  }

  private Converted.Mapping route(Field route) {
    return mapping(
        route,
        (key, field) ->
            switch (key) {
              case "routes" -> Converted.each(field, this::route);
              case "matchers" -> Converted.each(field, this::matcher);
              case "labels" -> Converted.pairs(field);
              case "groupBy", "muteTimeIntervals", "activeTimeIntervals" ->
                  Converted.each(field, Converted::copy);
              default -> Converted.copy(field);
            },
        "receiver",
        "groupBy",
        "groupWait",
        "groupInterval",
        "repeatInterval",
        "matchers",
        "continue",
        "labels",
        "muteTimeIntervals",
        "activeTimeIntervals",
        "routes");
  }

  private Converted inhibition(Field rule) {
    return mapping(
        rule,
        (key, field) ->
            Converted.each(field, key.equals("equal") ? Converted::copy : this::matcher),
        "sourceMatch",
        "targetMatch",
        "equal");
  }

  private Converted matcher(Field matcher) {
    Map<String, Field> fields =
        beta
            ? matcher.known("name", "value", "matchType")
            : matcher.known("name", "value", "matchType", "regex");
    String name = field(fields, matcher, "name").requiredText();
    Field matchType = field(fields, matcher, "matchType");
    JsonNode regex = field(fields, matcher, "regex").value();
    if (fields.containsKey("regex") && !regex.isBoolean()) {
      field(fields, matcher, "regex").error("expected true or false");
    }
    String type = matchType.isAbsent() ? (regex.asBoolean() ? "=~" : "=") : matchType.text();
    if (!MATCH_TYPES.contains(type)) {
      matchType.error("expected one of " + String.join(", ", MATCH_TYPES));
    }
    return Converted.text(
        matcher,
        (LabelNames.isLegacy(name) ? name : quote(name))
            + type
            + quote(field(fields, matcher, "value").text()));
  }

  private static Field field(Map<String, Field> known, Field parent, String key) {
    return known.getOrDefault(key, parent.get(key));
  }

  private static String quote(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }

  private static Converted namedInterval(Field named) {
    return mapping(
        named,
        (key, field) ->
            key.equals("name")
                ? Converted.copy(field)
                : Converted.each(field, RoutingConversion::interval),
        "name",
        "timeIntervals");
  }

  private static Converted interval(Field interval) {
    return mapping(
        interval,
        (key, field) ->
            switch (key) {
              case "times" -> Converted.each(field, RoutingConversion::times);
              case "daysOfMonth" -> Converted.each(field, RoutingConversion::days);
              default -> Converted.each(field, Converted::copy);
            },
        "times",
        "weekdays",
        "daysOfMonth",
        "months",
        "years");
  }

  private static Converted times(Field range) {
    return mapping(range, (_, field) -> Converted.copy(field), "startTime", "endTime");
  }

  private static Converted days(Field range) {
    Map<String, Field> ends = range.known("start", "end");
    return Converted.text(
        range,
        field(ends, range, "start").requiredText()
            + ":"
            + field(ends, range, "end").requiredText());
  }

  private static Converted.Mapping mapping(
      Field mapping, BiFunction<String, Field, Converted> value, String... keys) {
    var entries = new LinkedHashMap<String, Converted>();
    mapping
        .known(keys)
        .forEach((key, field) ->
            entries.put(
                RENAMED.getOrDefault(key, Converted.snakeCase(key)), value.apply(key, field)));
    return new Converted.Mapping(mapping, entries);
  }
}
