package tocsin.reason;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// Where a sample, rule, alert or notification stopped, or that it arrived. The order follows the
/// way from a sample to a receiver. Codes are stable, and later releases may add more.
public enum Reason {
  /// A selector matches nothing, and never did recently.
  SERIES_MISSING("without series"),
  /// The metric exists, but no series has the labels that a selector asks for.
  LABEL_MISMATCH("without matching labels"),
  /// The series of a selector have stopped.
  SERIES_STOPPED("with stopped series"),
  /// A sample was rejected for its labels or its value.
  SAMPLE_INVALID("with invalid samples"),
  /// A sample was rejected as too old, or as out of order.
  SAMPLE_TOO_OLD("with old samples"),
  /// A sample was rejected because its time is too far ahead.
  SAMPLE_IN_FUTURE("with future samples"),
  /// A sample was rejected because its timestamp has another value, or a rule writes its series.
  SAMPLE_CONFLICT("with conflicting samples"),
  /// A series was rejected by a limit on series, labels or memory.
  SERIES_LIMIT("over a series limit"),
  /// An OTLP point could not be translated.
  OTLP_REJECTED("with rejected OTLP points"),
  /// Only the standby replica of an HA pair sends a series.
  HA_STANDBY("with standby samples"),
  /// The HTTP server refused a write request, as for its credentials or its size.
  WRITE_REFUSED("with refused writes"),
  /// A write request was unreadable, or could not be stored.
  WRITE_FAILED("with failed writes"),
  /// The resolution of an alert waits because samples are overdue.
  SAMPLES_LATE("held for late samples"),
  /// A window is too short for the interval of its samples.
  WINDOW_TOO_SHORT("with a short window"),
  /// The series are too new for a window or an offset.
  TOO_FEW_SAMPLES("with too few samples"),
  /// The recording rule behind a selector fails or has no result.
  RECORDING_RULE_EMPTY("without recorded series"),
  /// The sides of a binary operation have no series with matching labels.
  JOIN_MISMATCH("without a join partner"),
  /// The condition of a rule is false.
  CONDITION_FALSE("with a false condition"),
  /// A function has no result for its input.
  NO_RESULT("without a result"),
  /// A function for counters is applied to a gauge.
  RATE_OF_GAUGE("with a rate of a gauge"),
  /// A template uses a label that the result lacks.
  TEMPLATE_LABEL_MISSING("with a missing label"),
  /// A reload failed, so a change is not in force.
  RELOAD_FAILED("not loaded"),
  /// A rule file has errors and is quarantined.
  FILE_QUARANTINED("quarantined"),
  /// The upload of a rule's group was refused.
  UPLOAD_REJECTED("in a rejected upload"),
  /// A change of the configuration removed the rule.
  RULE_REMOVED("removed"),
  /// The text of a rule has a mistake that `check rules` reports.
  RULE_MISTAKE("with a mistake"),
  /// The condition is true, but the group reads an earlier time.
  QUERY_OFFSET("behind a query offset"),
  /// Samples arrive with timestamps that are too old for the rule to read them.
  SAMPLES_BEHIND("with old timestamps"),
  /// The condition was true in a backlog that was too old for a rewind.
  BACKLOG_NOT_EVALUATED("in a backlog that was not evaluated"),
  /// A label keeps changing, and each change restarts the `for` timer.
  LABEL_CHANGING("with a changing label"),
  /// Members have different rule files or routing.
  CONFIG_DIFFERS("with differing configurations"),
  /// The evaluation of a rule failed.
  RULE_FAILED("failed"),
  /// A rule has more results than the `limit` of its group.
  RULE_LIMIT("over the group's limit"),
  /// The condition is true, but no evaluation has seen that.
  NOT_EVALUATED("not evaluated"),
  /// The condition is true, but evaluations were skipped.
  EVALUATION_SKIPPED("skipped"),
  /// The condition has not held for the rule's `for` yet.
  PENDING("pending"),
  /// The condition ended before the rule's `for` had passed.
  PENDING_RESET("reset while pending"),
  /// A rule fires, and its alerts go on to routing.
  FIRING("firing"),
  /// The rule's group is evaluated without notifying.
  RULE_SHADOWED("in a shadowed group"),
  /// `alert_relabel_configs` drops the alert.
  RELABEL_DROPPED("dropped by relabelling"),
  /// The alerts of rules go only to external Alertmanagers.
  OWN_PIPELINE_OFF("not routed here"),
  /// An external Alertmanager did not get the alerts of rules.
  FORWARDING_FAILED("not forwarded"),
  /// The HTTP server refused a request with alerts, as for its credentials or its size.
  ALERTS_REFUSED("in a refused request"),
  /// A posted alert, or its request, was invalid.
  ALERT_INVALID("rejected as invalid"),
  /// A posted alert exceeded a size limit.
  ALERT_TOO_LARGE("rejected as too large"),
  /// The limit on all alerts rejected it.
  ALERT_LIMIT("rejected by the alert limit"),
  /// The limit on alerts of one name rejected it.
  ALERT_NAME_LIMIT("rejected by the limit per name"),
  /// The memory for alerts was used up.
  ALERT_MEMORY("rejected for lack of memory"),
  /// The alert had ended when it arrived.
  POSTED_ENDED("posted already ended"),
  /// The alert needs a group beyond the limit.
  GROUP_LIMIT("over the group limit"),
  /// Only the matcher of a team's scope keeps the alert from that team's route.
  OUTSIDE_SCOPE("outside the scope of a route"),
  /// The receiver has no integrations.
  NO_INTEGRATIONS("without an integration"),
  /// A new group waits for its first flush.
  GROUP_WAIT("waiting for group_wait"),
  /// The group waits for its next flush.
  GROUP_INTERVAL("waiting for group_interval"),
  /// A flush is due, but the member does not notify yet.
  DISPATCH_NOT_STARTED("waiting for the start"),
  /// The alert ended before its group was flushed.
  ENDED_BEFORE_FLUSH("ended before the flush"),
  /// Another alert inhibits it.
  INHIBITED("inhibited"),
  /// A silence mutes it.
  SILENCED("silenced"),
  /// A time interval mutes its route.
  TIME_MUTED("muted by a time interval"),
  /// An acknowledgement stops an escalation.
  ACKNOWLEDGED("acknowledged"),
  /// A fallback, an escalation or a second notification of a missed incident has not been needed.
  NOT_NEEDED("not needed"),
  /// The notification waits for its turn.
  QUEUED("queued"),
  /// The notification waits for the receiver's rate limit.
  RATE_LIMITED("behind a rate limit"),
  /// The receiver asked for a pause.
  RECEIVER_PAUSED("paused by the receiver"),
  /// The notification waits because the receiver fails.
  RECEIVER_DOWN("queued for a failing receiver"),
  /// No majority of members is reachable.
  MINORITY_HOLD("held in a minority"),
  /// A request is in flight.
  SENDING("being sent"),
  /// Attempts have failed, and will be repeated.
  DELIVERY_RETRYING("being retried"),
  /// The receiver rejected the notification.
  DELIVERY_REJECTED("rejected by the receiver"),
  /// The notification passed its deadline, or a limit of the outbox.
  DELIVERY_EXPIRED("given up"),
  /// An operator dropped the notification.
  OUTBOX_DROPPED("dropped from the outbox"),
  /// A reload removed the integration.
  INTEGRATION_REMOVED("for a removed integration"),
  /// Shadow mode recorded the notification instead of sending it.
  SHADOW_RECORDED("only recorded in shadow mode"),
  /// Shadow mode keeps the notification in the outbox.
  SHADOW_WAITING("waiting in shadow mode"),
  /// The notification was sent, but `max_alerts` left the alert out.
  TRUNCATED("left out by max_alerts"),
  /// The provider accepted a message or a call, and then could not deliver it.
  NOT_DELIVERED("not delivered"),
  /// A phone rang, and nobody answered.
  NOT_ANSWERED("not answered"),
  /// A schedule had nobody to notify, so its fallback got the notification.
  NOBODY_ON_CALL("sent to the fallback of a schedule"),
  /// The receiver accepted the notification.
  SENT("sent"),
  /// The receiver accepted a resolved notification.
  RESOLUTION_SENT("sent as resolved"),
  /// No resolved notification was sent, or none yet.
  RESOLUTION_NOT_SENT("not sent as resolved"),
  /// Nothing is on record.
  UNKNOWN("without a known reason"),
  /// The sender of a rule's samples has stopped.
  SOURCE_SILENT("with a silent source"),
  /// A file has changed since the last reload.
  NOT_RELOADED("not reloaded"),
  /// The rule is on disk, but in a file that no pattern matches, or in a comment.
  RULE_NOT_READ("not read"),
  /// The rule's group has `paused: true`.
  RULE_PAUSED("paused"),
  /// A reload or an upload changed a rule or the routing.
  CONFIG_CHANGED("changed"),
  /// No such alert has arrived, and its rule is left to another program, such as Prometheus.
  RULE_ELSEWHERE("not received");

  private final String summary;

  Reason(String summary) {
    this.summary = summary;
  }

  /// The name in JSON, in the history and on the command line.
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// The words that follow a number of alerts, as in "8 sent".
  public String summary() {
    return summary;
  }

  /// Finds a reason by its code.
  public static Optional<Reason> of(String code) {
    return Stream.of(values()).filter(each -> each.code().equals(code)).findFirst();
  }
}
