package tocsin.rules.time;

import java.time.Duration;

/// The timeouts of the rule engine that users do not configure, with what changing each costs.
///
/// @param pollInterval how often sample coverage is advertised and configurations are compared.
///   Raising it lets a member keep groups for longer after it has begun to miss samples
/// @param driftLogDelay how long configurations differ before that is logged. Lowering it logs
///   ordinary rolling reloads
/// @param catchUpBudget the evaluation time that a group spends on missed evaluations before the
///   current one. Raising it delays current alerts; lowering it skips more evaluations
/// @param renameGap for how long a renamed group finds its state. Raising it lets a new group adopt
///   the alerts of one that was deleted
/// @param isolationHold how long a member without peers and senders keeps its alerts. Raising it
///   delays resolutions after a real outage; lowering it resolves incidents that go on
/// @param senderSilence how long a member without a majority gets no sample before it counts as cut
///   off. Raising it lets more alerts on absence fire; lowering it skips more evaluations
/// @param reportedWait how long a rule waits for its team's other rules before the team's limit
///   counts as reached. Lowering it raises an alert about rules that merely coincide
/// @param logLinesTimeout how long one evaluation of a rule waits for log lines, for all its alerts
///   together. Raising it lets a slow server delay pages; lowering it sends more without lines
public record RuleTiming(
    Duration pollInterval,
    Duration driftLogDelay,
    Duration catchUpBudget,
    Duration renameGap,
    Duration isolationHold,
    Duration senderSilence,
    Duration reportedWait,
    Duration logLinesTimeout,
    Outage outage,
    Ownership ownership,
    Settling settling,
    Rewinding rewinding) {
  public static final RuleTiming DEFAULT =
      new RuleTiming(
          /* pollInterval= */ Duration.ofMillis(500),
          /* driftLogDelay= */ Duration.ofSeconds(5),
          /* catchUpBudget= */ Duration.ofMinutes(1),
          /* renameGap= */ Duration.ofHours(1),
          /* isolationHold= */ Duration.ofHours(1),
          /* senderSilence= */ Duration.ofMinutes(1),
          /* reportedWait= */ Duration.ofSeconds(5),
          /* logLinesTimeout= */ Duration.ofSeconds(2),
          new Outage(
              /* minProbeInterval= */ Duration.ofSeconds(1),
              /* maxProbeInterval= */ Duration.ofSeconds(10),
              /* margin= */ Duration.ofSeconds(5),
              /* visibility= */ Duration.ofSeconds(3)),
          new Ownership(
              /* syncTimeout= */ Duration.ofSeconds(3),
              /* firstSyncTimeout= */ Duration.ofSeconds(15),
              /* handOverDelay= */ Duration.ofSeconds(5),
              /* recheckInterval= */ Duration.ofMillis(200),
              /* balancePeriod= */ Duration.ofSeconds(30),
              /* stallTimeout= */ Duration.ofMinutes(1),
              /* stallPin= */ Duration.ofHours(1)),
          new Settling(
              /* batchAge= */ Duration.ofSeconds(6),
              /* margin= */ Duration.ofMillis(250),
              /* window= */ Duration.ofMinutes(10)),
          new Rewinding(
              /* checkInterval= */ Duration.ofMillis(100),
              /* quiet= */ Duration.ofSeconds(1),
              /* maxWait= */ Duration.ofSeconds(10),
              /* currentAge= */ Duration.ofSeconds(30),
              /* rejoinWait= */ Duration.ofSeconds(5),
              /* budget= */ Duration.ofMinutes(10),
              /* reach= */ Duration.ofHours(4)));

  /// The waits around an outage of a remote storage.
  ///
  /// @param minProbeInterval a group probes after a tenth of the outage so far, and at least this.
  ///   Raising it lengthens every short outage
  /// @param maxProbeInterval raising it delays pages after a long outage; lowering it sends more
  ///   queries to a storage that is starting
  /// @param margin added to the wait for senders. Raising it delays pages; lowering it reads a
  ///   backlog that is still arriving
  /// @param visibility how long a storage such as VictoriaMetrics takes to show what it has
  ///   acknowledged. Raising it slows a catch-up; lowering it lets rules read older results
  public record Outage(
      Duration minProbeInterval, Duration maxProbeInterval, Duration margin, Duration visibility) {}

  /// The waits of the ownership protocol.
  ///
  /// @param syncTimeout how long to wait for alert state, or for any member to have the samples.
  ///   Raising it delays evaluation after a failure; lowering it repeats more evaluations
  /// @param firstSyncTimeout how long peers that keep rejoining may delay a group's first
  ///   evaluation. Lowering it lets more members start `for` timers that a peer has started
  /// @param handOverDelay how long a member must be the first candidate before it is given the
  ///   group, and the minimum time between claims. It exceeds the sync timeout, so that members
  ///   with conflicting views still complete evaluations
  /// @param recheckInterval how often a running wait is checked. Raising it lengthens every wait
  /// @param balancePeriod how often load and stalls are checked. Lowering it moves groups more
  ///   often
  /// @param stallTimeout added to the missed evaluations after which an owner has stalled. Lowering
  ///   it takes groups from owners that were only paused
  /// @param stallPin how long a group stays away from an owner that stalled. Lowering it repeats
  ///   the stall sooner
  public record Ownership(
      Duration syncTimeout,
      Duration firstSyncTimeout,
      Duration handOverDelay,
      Duration recheckInterval,
      Duration balancePeriod,
      Duration stallTimeout,
      Duration stallPin) {}

  /// How the settle time follows the age of arriving samples.
  ///
  /// @param batchAge ages up to this count at once, and larger ones only when they recur.
  ///   Prometheus holds a batch for 5 s. Raising it lets one backlog delay every page
  /// @param margin added to the age. Lowering it lets jitter split a scrape
  /// @param window how long an age counts. Lowering it forgets senders with long intervals
  public record Settling(Duration batchAge, Duration margin, Duration window) {}

  /// When rewinds run.
  ///
  /// @param checkInterval how often late samples and waiting rewinds are looked at. A crash within
  ///   this time of a backlog's arrival can lose its rewind
  /// @param quiet a backlog has arrived when no late sample has come for this long. Raising it
  ///   delays its pages; lowering it evaluates more partial backlogs
  /// @param maxWait how long a rewind waits while late samples keep coming. Raising it delays
  ///   pages; lowering it costs CPU while several senders catch up
  /// @param currentAge a series is current when its samples are at most two of its intervals old,
  ///   and at most this. Raising it rewinds for exporters whose timestamps are always old. The
  ///   methods below have the same value
  /// @param rejoinWait how long a member that is reached again expects its peers and their samples
  ///   to take. Raising it delays its evaluations; lowering it judges alerts on old samples
  /// @param budget after this long, a rewind skips to the present. Raising it delays later
  ///   backlogs; lowering it leaves more of the record uncorrected
  /// @param reach how far back a rewind goes at most. Raising it keeps more replicated history
  public record Rewinding(
      Duration checkInterval,
      Duration quiet,
      Duration maxWait,
      Duration currentAge,
      Duration rejoinWait,
      Duration budget,
      Duration reach) {
    /// By how much the age of a series varies without a fault. An older sample shows a lag.
    public Duration jitter() {
      return currentAge;
    }

    /// How far apart the series of one sender fall behind, or catch up.
    public Duration senderSpread() {
      return currentAge;
    }

    /// How long the samples of peers can take to follow a change of members, or a rival's state.
    public Duration repairTime() {
      return currentAge;
    }

    /// A page that is delayed by more than this counts as found late.
    public Duration failoverTime() {
      return currentAge;
    }
  }
}
