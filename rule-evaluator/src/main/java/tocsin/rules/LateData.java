package tocsin.rules;

import java.time.Duration;

/// Reports that overdue input series hold some of a rule's alerts.
///
/// @param series how many are overdue
/// @param lag the longest time for which any of them lacks samples
/// @param deferred whether the end of an alert waits for their samples
public record LateData(int series, Duration lag, boolean deferred) {}
