package tocsin.rules;

import tocsin.labels.Fingerprint;

/// Identifies an alert across members by its rule's key and its labels.
public record RuleAlertKey(String rule, Fingerprint alert) {}
