package tocsin.silence;

import java.time.Duration;

/// Limits on silences. Zero means no limit, but a silence never exceeds 4 MiB.
///
/// @param silences includes expired silences that are still shown
/// @param bytes the encoded size of one silence
/// @param shownFor how long an expired silence is shown
public record SilenceLimits(int silences, int bytes, Duration shownFor) {}
