package tocsin.oncall;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;

/// A job or sender that must report regularly.
///
/// @param name with its team's prefix
/// @param labels those of its alert, including its team's
/// @param matchers select the alerts whose arrival is a ping; none if empty

public record Heartbeat(
    String name, Duration timeout, Labels labels, List<Matcher> matchers, Optional<Token> token) {
  /// The name of its alert.
  public static final String MISSING = "TocsinHeartbeatMissing";

  /// The label with its name.
  public static final String LABEL = "heartbeat";

  public Heartbeat {
    labels = labels.with(Labels.ALERT_NAME, MISSING).with(LABEL, name);
    matchers = List.copyOf(matchers);
  }

  /// Whether a caller with this scope, or with none, may see it.
  public boolean isVisibleTo(Optional<Scope> caller) {
    return caller.map(scope -> scope.contains(labels)).orElse(true);
  }
}
