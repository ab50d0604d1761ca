package tocsin.problem;

import java.time.Duration;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The kinds of problem, in the order of the banner. `docs/guides/problems.md` has a section for
/// each.
public enum ProblemKind {
  SHADOW_FAILING(Level.CRITICAL, "shadow"),
  PAGING_FAILED(Level.CRITICAL, "receivers", Alarm.released("TocsinPagingFailed", Origin.PIPELINE)),
  RECEIVER_FAILING(
      Level.CRITICAL, "receivers", Alarm.after(1, "TocsinReceiverFailing", Origin.PIPELINE)),
  ALERTS_UNROUTED(
      Level.CRITICAL, "routes", Alarm.after(1, "TocsinAlertsUnrouted", Origin.PIPELINE)),
  ALERTS_REFUSED(Level.CRITICAL, "history", Alarm.after(1, "TocsinAlertsRefused", Origin.PIPELINE)),
  ALERTS_REJECTED(Level.CRITICAL, "history", Alarm.after(3, "TocsinAlertsRejected", Origin.MEMBER)),
  EVENT_REFUSED(Level.CRITICAL, "history", Alarm.after(1, "TocsinEventRefused", Origin.MEMBER)),
  RULE_FAILING(
      Level.CRITICAL, "rules?state=unhealthy", Alarm.after(10, "TocsinRuleFailing", Origin.MEMBER)),
  RULES_REMOVED(Level.CRITICAL, "rules", Alarm.after(1, "TocsinRulesRemoved", Origin.MEMBER)),
  SOURCE_SILENT(Level.CRITICAL, "sources", Alarm.released("TocsinSourceSilent", Origin.DETECTOR)),
  SAMPLES_STOPPED(Level.CRITICAL, "sources", Alarm.after(1, "TocsinSamplesStopped", Origin.MEMBER)),
  WATCHDOG_EXPIRED(
      Level.CRITICAL, "history", Alarm.after(5, "TocsinWatchdogExpired", Origin.PIPELINE)),
  RELOAD_FAILED(Level.CRITICAL, "status", Alarm.after(10, "TocsinReloadRefused", Origin.MEMBER)),
  CONFIG_INVALID(Level.CRITICAL, "status", Alarm.released("TocsinConfigInvalid", Origin.MEMBER)),
  RULE_FILE_INVALID(Level.CRITICAL, "rules"),
  TOO_MANY_SOURCES(Level.CRITICAL, "rules", Alarm.after(10, "TocsinTooManySources", Origin.MEMBER)),
  TEAM_LIMIT_REACHED(
      Level.CRITICAL, "teams", Alarm.after(3, "TocsinTeamLimitReached", Origin.MEMBER)),
  DISK_FAILING(Level.CRITICAL, "cluster", Alarm.after(1, "TocsinDiskFailing", Origin.MEMBER)),
  MEMBER_CUT_OFF(Level.CRITICAL, "cluster", Alarm.released("TocsinMemberCutOff", Origin.DETECTOR)),
  SHADOW_MODE(Level.WARNING, "shadow"),
  DEAD_END(Level.WARNING, "receivers"),
  LONG_SILENCE(Level.WARNING, "silences", Alarm.after(1, "TocsinLongSilence", Origin.PIPELINE)),
  HEARTBEAT_MISSING(Level.WARNING, "on-call"),
  SCHEDULE_PROBLEM(Level.WARNING, "on-call"),
  JOINING(Level.WARNING, "cluster"),
  PEER_SHUT_OUT(Level.WARNING, "cluster"),
  CONFIG_MISMATCH(Level.WARNING, "cluster"),
  NO_MAJORITY(Level.WARNING, "cluster"),
  STEPPED_ASIDE(Level.WARNING, "cluster"),
  PEER_LOST(Level.WARNING, "cluster", Alarm.after(10, "TocsinPeerLost", Origin.MEMBER)),
  CLOCK_SKEWED(Level.WARNING, "cluster", Alarm.after(10, "TocsinClockSkewed", Origin.MEMBER)),

  STATE_LOST(Level.WARNING, "cluster", Alarm.after(10, "TocsinStateLost", Origin.MEMBER)),
  RETENTION_TOO_SHORT(
      Level.WARNING, "rules", Alarm.after(1, "TocsinRetentionTooShort", Origin.MEMBER)),
  OVERLOADED(Level.WARNING, "status", Alarm.released("TocsinOverloaded", Origin.DETECTOR)),
  EVALUATIONS_SKIPPED(Level.WARNING, "rules"),
  CPU_SHORTAGE(Level.WARNING, "status"),
  LOOP_STALLED(Level.WARNING, "status"),
  MIXED_MODES(Level.WARNING, "cluster"),
  SERIES_WITHOUT_SOURCE(
      Level.WARNING, "sources", Alarm.after(20, "TocsinSeriesWithoutSource", Origin.MEMBER)),
  SOURCES_MERGED(Level.WARNING, "sources", Alarm.after(20, "TocsinSourcesMerged", Origin.MEMBER)),
  TEAMS_OPEN(Level.WARNING, "teams"),
  TEAM_CONFIG_REJECTED(
      Level.WARNING, "teams", Alarm.after(10, "TocsinTeamConfigRejected", Origin.MEMBER)),
  SHADOW_RULES(Level.WARNING, "shadow/rules"),
  CROSS_SITE_WRITE(Level.WARNING, "banner"),
  CONFIG_WARNING(Level.WARNING, "banner"),
  CHECK_FAILED(Level.WARNING, "status");

  private static final Map<String, ProblemKind> BY_ALARM =
      Stream.of(values())
          .filter(kind -> kind.alarm.isPresent())
          .collect(Collectors.toUnmodifiableMap(ProblemKind::alarmName, kind -> kind));

  private final Level level;
  private final String page;

  @SuppressWarnings("ImmutableEnumChecker") // a record of immutable values
  private final Optional<Alarm> alarm;

  private enum Level {
    CRITICAL,
    WARNING
  }

  /// Where the cause of an alarm is seen. That decides how the alarm ends, and whether it is
  /// treated like the alert of a rule: with external labels, and sent to external Alertmanagers.
  public enum Origin {
    /// In replicated state. The first member that sees the cause end resolves the alarm, which
    /// stays in Tocsin's own pipeline.
    PIPELINE,
    /// On some members. The alarm is like the alert of a rule, and ends when no member renews it.
    MEMBER,
    /// The same, but the detector sets the start and end of the alarm itself.
    DETECTOR
  }

  /// The built-in alert of a kind.
  ///
  /// @param delay for how long a member must have seen the cause. It starts again after a restart
  ///   or a pause
  /// @param isReleased whether it is older than this list. It then has its kind's level as its
  ///   severity, and `alerts: false` leaves it on
  public record Alarm(String name, Origin origin, Duration delay, boolean isReleased) {
    private static Alarm released(String name, Origin origin) {
      return new Alarm(name, origin, Duration.ZERO, true);
    }

    private static Alarm after(int minutes, String name, Origin origin) {
      return new Alarm(name, origin, Duration.ofMinutes(minutes), false);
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

  /// The kind whose alarm has a name.
  public static Optional<ProblemKind> ofAlarm(String name) {
    return Optional.ofNullable(BY_ALARM.get(name));
  }

  /// The name of the alarm of a kind that has one.
  public String alarmName() {
    return alarm.orElseThrow().name();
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

  /// The kind's section of the manual, relative to the root.
  public String manualPage() {
    String heading =
        switch (this) {
          case HEARTBEAT_MISSING -> "TocsinHeartbeatMissing";
          case SCHEDULE_PROBLEM -> "TocsinScheduleProblem";
          default -> alarm.map(Alarm::name).orElse(name());
        };
    return "manual/guides/problems.html#" + heading.toLowerCase(Locale.ROOT);
  }

  /// Empty for advice, and for alerts whose labels the user chooses.
  public Optional<Alarm> alarm() {
    return alarm;
  }
}
