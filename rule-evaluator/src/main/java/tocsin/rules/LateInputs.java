package tocsin.rules;

import tocsin.labels.Labels;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The input series of an expression that lack recent samples at one evaluation time.
///
/// @param overdue series that have missed a sample, each with its interval in milliseconds
/// @param awaited those to wait for, each with the last evaluation time for which it is complete
/// @param others the live series that are not awaited; only listed if some are awaited
/// @param expired series that have just exceeded the tolerance, and now count as gone
/// @param summary present if any series is late by more than the grace period
/// @param streaming whether any input series has been seen arriving continuously

public record LateInputs(
        Map<Labels, Long> overdue,
        Map<Labels, Long> awaited,
        List<Labels> others,
        Set<Labels> expired,
        Optional<LateData> summary,
        boolean streaming) {
    /// The input is not monitored.
    public static final LateInputs NONE =
            new LateInputs(Map.of(), Map.of(), List.of(), Set.of(), Optional.empty(), false);
}
