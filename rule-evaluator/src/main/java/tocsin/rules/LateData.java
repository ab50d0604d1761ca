package tocsin.rules;

import java.time.Duration;

/// Reports that some of a rule's input series are late.
///
/// @param series how many
/// @param lag the largest age of the newest sample of any of them
/// @param deferred whether results that depend only on late series wait for their samples

public record LateData(int series, Duration lag, boolean deferred) {}
