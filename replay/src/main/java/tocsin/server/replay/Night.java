package tocsin.server.replay;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;

/// The hours in which a page wakes somebody.
///
/// @param to may be the next morning
public record Night(LocalTime from, LocalTime to, ZoneId zone) {
    /// For who says nothing else.
    public static final Night DEFAULT =
            new Night(LocalTime.of(22, 0), LocalTime.of(6, 0), ZoneOffset.UTC);

    /// Hours as people write them.
    ///
    /// @param hours `22:00-06:00`
    /// @param zone `Europe/Berlin`, `UTC`, `+02:00`
    /// @throws IllegalArgumentException when they are not well formed
    public static Night parse(String hours, String zone) {
        String[] ends = hours.strip().split("\\s*-\\s*", -1);
        if (ends.length != 2) {
            throw new IllegalArgumentException(
                    "night: expected hours as 22:00-06:00, got \"" + hours + "\"");
        }
        try {
            return new Night(time(ends[0]), time(ends[1]), ZoneId.of(zone.strip()));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException(
                    "night: expected hours as 22:00-06:00 and a time zone as Europe/Berlin, got \""
                            + hours
                            + "\" and \""
                            + zone
                            + "\"",
                    e);
        }
    }

    private static LocalTime time(String text) {
        return LocalTime.parse(text.length() == 4 ? "0" + text : text);
    }

    boolean has(Instant at) {
        LocalTime time = LocalTime.ofInstant(at, zone);
        boolean begun = !time.isBefore(from);
        boolean over = !time.isBefore(to);
        return from.isBefore(to) ? begun && !over : begun || !over;
    }

    /// For people.
    @Override
    public String toString() {
        return from + " to " + to + " " + (zone.equals(ZoneOffset.UTC) ? "UTC" : zone);
    }
}
