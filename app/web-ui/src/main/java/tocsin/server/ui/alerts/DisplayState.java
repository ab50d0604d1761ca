package tocsin.server.ui.alerts;

import java.util.Locale;
import tocsin.pipeline.AlertStatus;

/// The state of an alert as the console shows and filters it.
public enum DisplayState {
  FIRING,
  /// The pipeline has not processed it yet.
  WAITING,
  SILENCED,
  INHIBITED,
  /// Muted by a time interval.
  MUTED;

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  boolean isSuppressed() {
    return this != FIRING && this != WAITING;
  }

  /// A silence takes precedence, because it is the one that a user can end.
  static DisplayState of(AlertStatus status) {
    if (!status.silencedBy().isEmpty()) {
      return SILENCED;
    }
    if (!status.inhibitedBy().isEmpty()) {
      return INHIBITED;
    }
    if (!status.mutedBy().isEmpty()) {
      return MUTED;
    }
    return switch (status.state()) {
      case UNPROCESSED -> WAITING;
      // The cause is outside the user's scope.
      case SUPPRESSED -> INHIBITED;
      case ACTIVE -> FIRING;
    };
  }
}
