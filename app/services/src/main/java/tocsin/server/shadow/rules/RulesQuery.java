package tocsin.server.shadow.rules;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tocsin.duration.DurationText;

/// The parameters of the rules' report, shared by the API and the page.
///
/// @param since how far back findings count that have ended
/// @param group the name of the only group to report
public record RulesQuery(Duration since, Optional<String> group) {
  /// Only the current state of all groups.
  static final RulesQuery CURRENT = new RulesQuery(Duration.ZERO, Optional.empty());

  boolean selects(ComparisonEntry.Name rule) {
    return group.map(rule.group()::equals).orElse(true);
  }

  /// Parses query parameters, which are looked up by name.
  ///
  /// @throws IllegalArgumentException if one is invalid
  public static RulesQuery parse(Function<String, @Nullable String> parameters) {
    String since = Objects.requireNonNullElse(parameters.apply("since"), "").strip();
    try {
      return new RulesQuery(
          DurationText.parse(since.isEmpty() ? "1d" : since),
          Optional.ofNullable(parameters.apply("group")).filter(name -> !name.isEmpty()));
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("since: " + e.getMessage(), e);
    }
  }
}
