package tocsin.jepsen.soak;

import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;

/// Decides whether a measurement still grows at the end of a run.
///
/// A directory shrinks whenever a file expires, so its median is chance. Its peak is chance too,
/// because a restart causes a short burst. So upper quartiles are compared.
final class Growth {
    private static final int PERIOD_HOURS = 48;

    /// Steady growth through ten days would add 27% in the last period.
    private static final double LIMIT = 1.15;

    private Growth() {}

    /// Describes the growth of the last two days beyond any two days before.

    static Optional<String> of(String name, NavigableMap<Integer, Long> byHour, int hours) {

        long noise = name.endsWith("bytes") ? 16 << 10 : 8;
        long earlier = 0;
        for (int end = hours - PERIOD_HOURS; end > 0; end -= PERIOD_HOURS) {
            earlier = Math.max(earlier, upperQuartile(byHour, end));
        }
        long last = upperQuartile(byHour, hours);
        return last > earlier * LIMIT + noise
                ? Optional.of(name + " grew from " + earlier + " to " + last)
                : Optional.empty();
    }

    private static long upperQuartile(NavigableMap<Integer, Long> byHour, int end) {
        List<Long> sorted =
                byHour.subMap(end - PERIOD_HOURS, end).values().stream().sorted().toList();
        return sorted.isEmpty() ? 0 : sorted.get(sorted.size() * 3 / 4);
    }
}
