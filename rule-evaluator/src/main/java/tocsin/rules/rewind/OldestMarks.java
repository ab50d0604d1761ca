package tocsin.rules.rewind;

import static tocsin.duration.Instants.earlier;

import java.time.Instant;
import tocsin.rules.group.Rule;

/// The oldest times from which some rules are evaluated again; [Instant#MAX] if none is.
///
/// @param alerting among the alerting rules
/// @param any among all rules
record OldestMarks(Instant alerting, Instant any) {
  static final OldestMarks NONE = new OldestMarks(Instant.MAX, Instant.MAX);

  static OldestMarks of(Rule rule, Instant from) {
    return new OldestMarks(rule.isAlerting() ? from : Instant.MAX, from);
  }

  OldestMarks with(OldestMarks other) {
    return new OldestMarks(earlier(alerting, other.alerting), earlier(any, other.any));
  }
}
