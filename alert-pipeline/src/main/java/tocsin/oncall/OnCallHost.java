package tocsin.oncall;

import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.alert.Alert;
import tocsin.nflog.LogKey;
import tocsin.problem.ProblemSettings;

/// What schedules, heartbeats and problems need of a pipeline.
public interface OnCallHost {
  /// Replaces the escalation steps and schedules. The pipeline's configuration must be replaced
  /// next.
  void use(OnCallConfig onCall);

  /// The same for the section `problems`, whose last resort can be a dead end.
  void use(ProblemSettings problems);

  /// Whom the receivers reach. Thread-safe.
  ReceiverGraph reach();

  /// The dead ends of the configuration. Thread-safe.
  List<DeadEnd> deadEnds();

  /// By receiver, the unacknowledged alerts for which every step and fallback has failed.
  Map<String, Set<Alert>> failedPages();

  /// Whether an outbox entry was delivered, and only waits for some of its recipients.
  boolean hasDeferredRecipients(LogKey key);

  /// The schedules and their overrides.
  Rosters rosters();

  /// Stores the alerts about heartbeats and schedules.
  BuiltInAlerts notices(String externalUrl);
}
