package tocsin.problem.internal;

import java.util.Optional;
import java.util.Set;

/// The section `problems` of `tocsin.yml`.
///
/// @param alerts false leaves only the released alerts, and no copies of them
/// @param disabled alert names
/// @param lastResort a receiver
/// @param stopWatchdog whether an alert that needs the last resort inhibits `Watchdog`
public record ProblemSettings(
        boolean alerts, Set<String> disabled, Optional<String> lastResort, boolean stopWatchdog) {
    public static final ProblemSettings DEFAULT =
            new ProblemSettings(true, Set.of(), Optional.empty(), false);

    /// The same with `alerts: false`.
    public ProblemSettings releasedOnly() {
        return new ProblemSettings(false, disabled, Optional.empty(), false);
    }

    public boolean allows(ProblemKind.Alarm alarm) {
        return (alerts || alarm.isReleased())
                && !disabled.contains(alarm.name())
                && (alarm.outlet() != ProblemKind.Outlet.LAST_RESORT || lastResort.isPresent());
    }
}
