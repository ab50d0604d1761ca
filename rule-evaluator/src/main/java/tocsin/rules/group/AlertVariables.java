package tocsin.rules.group;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Supplier;

/// The variables that vmalert adds to the templates of an alert. The rule engine binds them while
/// it expands one.
///
/// @param activeAt empty in labels, which decide what alert it is
public record AlertVariables(
    String expression, Duration holdFor, Duration interval, Optional<Instant> activeAt) {
  private static final ScopedValue<AlertVariables> BOUND = ScopedValue.newInstance();
  private static final AlertVariables NONE =
      new AlertVariables("", Duration.ZERO, Duration.ZERO, Optional.empty());

  public static AlertVariables current() {
    return BOUND.orElse(NONE);
  }

  /// Whether a template may read `activeAt`.
  public static boolean readsActiveAt(String template) {
    return template.contains("$activeAt") || template.contains(".ActiveAt");
  }

  /// Expands a template with these variables.
  public String during(Supplier<String> expansion) {
    return ScopedValue.where(BOUND, this).call(expansion::get);
  }
}
