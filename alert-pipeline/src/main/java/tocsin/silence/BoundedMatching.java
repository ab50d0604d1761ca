package tocsin.silence;

import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// Matches silences against alerts with a work limit, because a long expression and a long label
/// could block the loop for a minute. Over the limit the silence does not apply, and this is logged
/// once. Confined to one loop.
final class BoundedMatching {
  private static final Logger LOG = LoggerFactory.getLogger(BoundedMatching.class);

  /// About one second at worst. Long lists of hosts stay below it.
  private static final long MAX_STEPS = 1L << 25;

  private final Set<String> logged = new HashSet<>();

  boolean matches(Silence silence, Labels alert) {
    for (Matcher matcher : silence.matchers()) {
      String value = alert.get(matcher.name());
      if (matcher.maxSteps(value) > MAX_STEPS) {
        warn(silence, matcher, alert);
        return false;
      }
      if (!matcher.matches(value)) {
        return false;
      }
    }
    return true;
  }

  private void warn(Silence silence, Matcher matcher, Labels alert) {
    if (logged.add(silence.id())) {
      LOG.atWarn()
          .addKeyValue("silence", silence.id())
          .addKeyValue("label", matcher.name())
          .addKeyValue("alert", alert.fingerprint())
          .log(
              "Silence not applied: matching its regular expression against this"
                  + " label would take too long");
    }
  }

  /// Resets the warning of a changed or removed silence.
  void changed(String id) {
    logged.remove(id);
  }
}
