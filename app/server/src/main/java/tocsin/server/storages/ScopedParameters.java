package tocsin.server.storages;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.ScopedSelectors;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Printer;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;

/// Confines a request of the Prometheus API that a server without tenants will evaluate.
///
/// The request is rebuilt from the parameters that are known not to select series, so the server
/// never sees text that it could read differently.

final class ScopedParameters {
  private static final String MATCH = "match[]";
  private static final Set<String> HARMLESS =
      Set.of(
          "time",
          "start",
          "end",
          "step",
          "timeout",
          "limit",
          "lookback_delta",
          "stats",
          "dedup",
          "partial_response",
          "max_source_resolution");

  private final Map<String, List<String>> given = new LinkedHashMap<>();
  private final StringJoiner confined = new StringJoiner("&");

  private ScopedParameters() {}

  /// The encoded parameters, with the scope's matcher in each selector.
  ///
  /// @param encoded the form, followed by the URL's parameters
  /// @param isQuery whether the endpoint takes an expression, and not `match[]`
  /// @throws IllegalArgumentException if they are invalid, or cannot be confined
  static String confine(String encoded, boolean isQuery, Scope scope, ParserOptions syntax) {
    var parameters = new ScopedParameters();
    parameters.read(encoded);
    parameters.given.forEach((name, values) -> {
      if (HARMLESS.contains(name)) {
        parameters.add(name, values.getFirst());
      }
    });
    if (isQuery) {
      Expr query =
          Parser.parse(parameters.given.getOrDefault("query", List.of("")).getFirst(), syntax);
      ScopedSelectors.requireConfinable(query, scope);
      parameters.add("query", Printer.print(ScopedSelectors.restrict(query, scope)));
    } else if (parameters.given.containsKey(MATCH)) {
      parameters
          .given
          .get(MATCH)
          .forEach(text -> parameters.add(MATCH, selector(Parser.selector(text), scope)));
    } else {
      parameters.add(MATCH, selector(List.of(), scope));
    }
    return parameters.confined.toString();
  }

  private static String selector(List<Matcher> matchers, Scope scope) {
    var selector =
        new Expr.VectorSelector("", matchers, Expr.Modifiers.NONE, Expr.Extension.NONE, 0);
    return Printer.print(ScopedSelectors.restrict(selector, scope));
  }

  private void read(String encoded) {
    for (String pair : encoded.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      given
          .computeIfAbsent(
              URLDecoder.decode(parts[0], StandardCharsets.UTF_8), _ -> new ArrayList<>())
          .add(parts.length < 2 ? "" : URLDecoder.decode(parts[1], StandardCharsets.UTF_8));
    }
  }

  private void add(String name, String value) {
    confined.add(
        URLEncoder.encode(name, StandardCharsets.UTF_8)
            + "="
            + URLEncoder.encode(value, StandardCharsets.UTF_8));
  }
}
