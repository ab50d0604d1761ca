package tocsin.rules;

import java.time.Instant;
import tocsin.labels.Labels;

/// The start that another rule engine has for an alert that is pending here.
///
/// @param group the key of the rule's group
/// @param rule the rule's [identity][RuleSpec#identity]
/// @param pendingSince the start here; a later occurrence of the alert inherits nothing
/// @param activeAt the earlier start that replaces it
public record InheritedTimer(
    String group, String rule, Labels alert, Instant pendingSince, Instant activeAt) {}
