package tocsin.server.api.alertmanager;

import com.google.re2j.Pattern;
import com.google.re2j.PatternSyntaxException;
import jakarta.ws.rs.core.MultivaluedMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Patterns;
import tocsin.notify.Receiver;
import tocsin.server.member.services.AlertFilter;

/// Parses the query parameters that filter a listing.
final class Filters {
  private static final Set<String> TRUE =
      Set.of("true", "1", "yes", "ok", "y", "on", "selected", "checked", "t", "enabled");

  private final MultivaluedMap<String, String> parameters;
  private final Function<String, Matcher> parser;

  /// Wraps the parameters of a request.
  ///
  /// @param parser parses one matcher, or throws IllegalArgumentException
  Filters(MultivaluedMap<String, String> parameters, Function<String, Matcher> parser) {
    this.parameters = parameters;
    this.parser = parser;
  }

  /// A boolean parameter that defaults to true. An unrecognized value is false.
  boolean isOn(String name) {
    String value = parameters.getFirst(name);
    return value == null || value.isEmpty() || TRUE.contains(value.toLowerCase(Locale.ROOT));
  }

  /// The matchers of `filter`.
  List<Matcher> matchers() {
    return parsed("filter", "");
  }

  private List<Matcher> parsed(String name, String prefix) {
    var matchers = new ArrayList<Matcher>();
    for (String text : parameters.getOrDefault(name, List.of())) {
      try {
        matchers.add(parser.apply(text));
      } catch (IllegalArgumentException e) {
        throw ApiException.handler(400, prefix + e.getMessage());
      }
    }
    return matchers;
  }

  /// Whether an alert's labels pass `filter`.
  private static Predicate<Labels> labels(List<Matcher> matchers) {
    return labels -> {
      for (Matcher matcher : matchers) {
        if (!passes(matcher, labels)) {
          return false;
        }
      }
      return true;
    };
  }

  /// As in Alertmanager, any label that is present passes `!=""` and `!~""`.
  private static boolean passes(Matcher matcher, Labels labels) {
    boolean negative =
        matcher.type() == MatchType.NOT_EQUAL || matcher.type() == MatchType.NOT_MATCHES;
    if (matcher.value().isEmpty() && labels.has(matcher.name()) == negative) {
      return true;
    }
    return matcher.matches(labels);
  }

  /// Combines all alert filters. A state that does not apply, such as `muted` outside a group,
  /// excludes nothing.
  AlertFilter alerts() {
    List<Matcher> matchers = matchers();
    return new AlertFilter(
        labels(matchers),
        matchers,
        receivers(),
        isOn("active"),
        isOn("silenced"),
        isOn("inhibited"),
        isOn("muted"));
  }

  /// Whether a receiver passes `receiver` and `receiver_matchers`.
  Predicate<Receiver> receivers() {
    Predicate<Receiver> byName = receiver -> true;
    String expression = parameters.getFirst("receiver");
    if (expression != null && !expression.isEmpty()) {
      Pattern pattern = compiled(expression);
      byName = receiver -> pattern.matches(receiver.name());
    }
    List<Matcher> matchers =
        parsed("receiver_matchers", "failed to parse receiver_matchers param: ");
    return byName.and(receiver -> Matcher.all(matchers, receiver.labels()));
  }

  private static Pattern compiled(String expression) {
    try {
      return Patterns.compile("^(?:" + expression + ")$");
    } catch (PatternSyntaxException e) {
      throw ApiException.handler(
          400,
          "failed to parse receiver param: error parsing regexp: "
              + e.getDescription()
              + ": `"
              + e.getPattern()
              + "`");
    }
  }
}
