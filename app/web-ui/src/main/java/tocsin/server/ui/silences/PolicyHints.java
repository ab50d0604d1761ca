package tocsin.server.ui.silences;

import java.time.Duration;
import java.util.StringJoiner;
import tocsin.duration.DurationText;
import tocsin.silence.SilencePolicy;
import tocsin.silence.SilenceSettings;

/// Describes the silence policy and notices above a form.

final class PolicyHints {
  private PolicyHints() {}

  /// Empty if nothing is configured.
  static String of(SilenceSettings settings) {
    var hints = new StringJoiner(" ");
    SilencePolicy policy = settings.policy();
    policy
        .maxDuration()
        .ifPresent(
            max -> hints.add("A silence may last at most " + DurationText.format(max) + "."));
    policy
        .commentPattern()
        .ifPresent(pattern -> hints.add("The comment must match “" + pattern.value() + "”."));
    if (policy.rejectMatchAll()) {
      hints.add("At least one matcher must select specific values.");
    }
    if (settings.notices().created()) {
      hints.add("Creating a silence sends a notice.");
    }
    Duration within = settings.notices().expiringWithin();
    if (within.isPositive()) {
      hints.add(
          "If alerts still fire, a notice is sent up to "
              + DurationText.format(within)
              + " before the end.");
    }
    return hints.toString();
  }
}
