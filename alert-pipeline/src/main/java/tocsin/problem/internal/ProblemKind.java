package tocsin.problem.internal;

import org.jspecify.annotations.Nullable;

import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The kinds of problem, in the order of the banner. `docs/reference/problems.md` has a row for
/// each.
public enum ProblemKind {
    SHADOW_FAILING(Level.CRITICAL, "shadow"),
    PAGING_FAILED(
            Level.CRITICAL, "receivers", Alarm.released("TocsinPagingFailed", Outlet.PIPELINE)),
    RECEIVER_FAILING(
            Level.CRITICAL, "receivers", Alarm.after(1, "TocsinReceiverFailing", Outlet.PIPELINE)),
    ALERTS_UNROUTED(
            Level.CRITICAL, "routes", Alarm.after(1, "TocsinAlertsUnrouted", Outlet.PIPELINE)),
    RULE_FAILING(
            Level.CRITICAL,
            "rules?state=unhealthy",
            Alarm.after(10, "TocsinRuleFailing", Outlet.RULES)),
    RULES_REMOVED(Level.CRITICAL, "rules", Alarm.after(1, "TocsinRulesRemoved", Outlet.RULES)),
    SOURCE_SILENT(Level.CRITICAL, "sources", Alarm.released("TocsinSourceSilent", Outlet.DETECTOR)),
    SAMPLES_STOPPED(
            Level.CRITICAL, "sources", Alarm.after(1, "TocsinSamplesStopped", Outlet.RULES)),
    WATCHDOG_EXPIRED(
            Level.CRITICAL, "history", Alarm.after(5, "TocsinWatchdogExpired", Outlet.PIPELINE)),
    RELOAD_FAILED(Level.CRITICAL, "status"),
    CONFIG_INVALID(Level.CRITICAL, "status", Alarm.released("TocsinConfigInvalid", Outlet.RULES)),
    RULE_FILE_INVALID(Level.CRITICAL, "rules"),
    TOO_MANY_SOURCES(Level.CRITICAL, "rules"),
    DISK_FAILING(Level.CRITICAL, "cluster", Alarm.after(1, "TocsinDiskFailing", Outlet.RULES)),
    MEMBER_CUT_OFF(
            Level.CRITICAL, "cluster", Alarm.released("TocsinMemberCutOff", Outlet.DETECTOR)),
    SHADOW_MODE(Level.WARNING, "shadow"),
    DEAD_END(Level.WARNING, "receivers"),
    LONG_SILENCE(
            Level.WARNING, "silences", Alarm.after(1, "TocsinLongSilence", Outlet.LAST_RESORT)),
    HEARTBEAT_MISSING(Level.WARNING, "on-call"),
    SCHEDULE_PROBLEM(Level.WARNING, "on-call"),
    JOINING(Level.WARNING, "cluster"),
    CONFIG_MISMATCH(Level.WARNING, "cluster"),
    NO_MAJORITY(Level.WARNING, "cluster"),
    STEPPED_ASIDE(Level.WARNING, "cluster"),
    PEER_LOST(Level.WARNING, "cluster", Alarm.after(10, "TocsinPeerLost", Outlet.RULES)),
    CLOCK_SKEWED(Level.WARNING, "cluster", Alarm.after(10, "TocsinClockSkewed", Outlet.RULES)),

    STATE_LOST(Level.WARNING, "cluster", Alarm.after(10, "TocsinStateLost", Outlet.RULES)),
    OVERLOADED(Level.WARNING, "status", Alarm.released("TocsinOverloaded", Outlet.DETECTOR)),
    EVALUATIONS_SKIPPED(Level.WARNING, "rules"),
    CPU_SHORTAGE(Level.WARNING, "status"),
    LOOP_STALLED(Level.WARNING, "status"),
    MIXED_MODES(Level.WARNING, "cluster"),
    SERIES_WITHOUT_SOURCE(Level.WARNING, "sources"),
    TEAMS_OPEN(Level.WARNING, "teams"),
    TEAM_CONFIG_REJECTED(Level.WARNING, "teams"),
    SHADOW_RULES(Level.WARNING, "shadow/rules"),
    CROSS_SITE_WRITE(Level.WARNING, "banner"),
    CONFIG_WARNING(Level.WARNING, "banner"),
    CHECK_FAILED(Level.WARNING, "status");

    private final Level level;
    private final String page;

    @SuppressWarnings("ImmutableEnumChecker") // a record of immutable values
    private final Optional<Alarm> alarm;

    private enum Level {
        CRITICAL,
        WARNING
    }

    /// How an alert is sent.
    public enum Outlet {
        /// To the member's own pipeline. All members see the cause, so the first that sees it end
        /// resolves the alert.
        PIPELINE,
        /// Like the alert of a rule: with external labels, and to external Alertmanagers. It ends
        /// when no member renews it.
        RULES,
        /// Like the alert of a rule, but by the detector itself, which needs exact timing.
        DETECTOR,
        /// Only to the last resort.
        LAST_RESORT
    }

    /// The built-in alert of a kind.
    ///
    /// @param delay for how long a member must have seen the cause. It starts again after a restart
    ///   or a pause
    /// @param isReleased whether it is older than this list. It then has its kind's level as its
    ///   severity, and `alerts: false` leaves it on
    public record Alarm(String name, Outlet outlet, Duration delay, boolean isReleased) {
        private static Alarm released(String name, Outlet outlet) {
            return new Alarm(name, outlet, Duration.ZERO, true);
        }

        private static Alarm after(int minutes, String name, Outlet outlet) {
            return new Alarm(name, outlet, Duration.ofMinutes(minutes), false);
        }
    }

    ProblemKind(Level level, String page) {
        this(level, page, null);
    }

    ProblemKind(Level level, String page, @Nullable Alarm alarm) {
        this.level = level;
        this.page = page;
        this.alarm = Optional.ofNullable(alarm);
    }

    /// The alerts of all kinds.
    public static Stream<Alarm> alarms() {
        return Stream.of(values()).flatMap(kind -> kind.alarm.stream());
    }

    /// The name in the API and the metric.
    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// `critical` or `warning`, for the banner.
    public String level() {
        return level.name().toLowerCase(Locale.ROOT);
    }

    /// The console's page with the details, relative to the root.
    public String page() {
        return page;
    }

    /// Empty for advice, and for alerts whose labels the user chooses.
    public Optional<Alarm> alarm() {
        return alarm;
    }
}
