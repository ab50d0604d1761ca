package tocsin.rules.state;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.AlertState.Firing;
import tocsin.rules.AlertState.Pending;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.replicated.AlertTimeline;
import tocsin.rules.replicated.AlertTimeline.Episode;
import tocsin.rules.replicated.RuleAlerts;

/// The fold of one alerting rule over past evaluations, apart from its replicated state. It starts
/// from the state that the alerts' timelines give. Used by one thread at a time.
public final class Refold {
  private final RuleGroup group;
  private final RuleSpec.Alerting spec;
  private final AlertState.Delays delays;
  private final Instant first;
  private final Map<Fingerprint, Track> tracks = new LinkedHashMap<>();
  private Instant last;
  private Optional<Instant> lastFired = Optional.empty();

  /// One alert that was active at some time in the fold.
  static final class Track {
    private AlertResult result;
    private Optional<AlertState> state = Optional.empty();
    private final List<Episode> episodes = new ArrayList<>();
    private final Map<Instant, AlertResult> resultsByStart = new HashMap<>();

    private Track(AlertResult result) {
      this.result = result;
    }

    AlertResult result() {
      return result;
    }

    /// The episodes that have ended, oldest first.
    List<Episode> episodes() {
      return episodes;
    }

    /// The last result of each incident that has ended.
    Map<Instant, AlertResult> resultsByStart() {
      return resultsByStart;
    }
  }

  Refold(RuleGroup group, RuleSpec.Alerting spec, Instant first) {
    this.group = group;
    this.spec = spec;
    this.delays = new AlertState.Delays(spec.holdFor(), spec.keepFiringFor());
    this.first = first;
    this.last = first.minus(group.interval());
  }

  /// Gives an alert the state that it had before the first evaluation.
  void seed(RuleAlert stored, AlertTimeline timeline) {
    Optional<AlertState> then =
        timeline.episodes().stream()
            .filter(
                episode -> episode.activeAt().isBefore(first) && !episode.endedAt().isBefore(first))
            .findFirst()
            .map(episode ->
                during(
                    episode.activeAt(),
                    episode.firedAt(),
                    Optional.of(keptSince(episode.endedAt()))))
            .or(() ->
                stored
                    .state()
                    .filter(state -> state.activeAt().isBefore(first))
                    .flatMap(this::before));
    if (then.isPresent()) {
      track(AlertResult.of(stored)).state = then;
    }
  }

  /// An owner of a release before 0.3.0 keeps no timeline, so a resolved state counts too.
  private Optional<AlertState> before(AlertState now) {
    return switch (now) {
      case Pending pending -> Optional.of(pending);
      case Firing firing ->
          Optional.of(during(firing.activeAt(), Optional.of(firing.firedAt()), firing.keptSince()));
      case AlertState.Resolved over ->
          over.resolvedAt().isBefore(first)
              ? Optional.empty()
              : Optional.of(
                  during(
                      over.activeAt(),
                      Optional.of(over.firedAt()),
                      Optional.of(keptSince(over.resolvedAt()))));
    };
  }

  private Instant keptSince(Instant end) {
    return end.minus(group.keptFiringFor(spec));
  }

  private AlertState during(
      Instant activeAt, Optional<Instant> firedAt, Optional<Instant> keptSince) {
    return firedAt
        .filter(first::isAfter)
        .<AlertState>map(at -> new Firing(activeAt, at, keptSince.filter(first::isAfter)))
        .orElse(new Pending(activeAt));
  }

  private Track track(AlertResult result) {
    return tracks.computeIfAbsent(result.labels().fingerprint(), _ -> new Track(result));
  }

  /// The alerts that the next step may continue.
  ///
  /// @param stored those that the rule had when the fold began, which say what was sent
  public List<KnownAlert> known(List<KnownAlert> stored) {
    var known = new LinkedHashMap<Labels, KnownAlert>();
    for (KnownAlert alert : stored) {
      known.put(
          alert.labels(),
          new KnownAlert(alert.labels(), alert.result(), Optional.empty(), alert.sentUntil()));
    }
    for (Track track : tracks.values()) {
      Labels labels = track.result.labels();
      KnownAlert sent = known.get(labels);
      Instant until = sent == null ? Instant.MIN : sent.sentUntil();
      boolean isNew = until.isBefore(first) && track.state.orElse(null) instanceof Firing;
      known.put(
          labels,
          new KnownAlert(labels, track.result.result(), track.state, isNew ? Instant.MAX : until));
    }
    return List.copyOf(known.values());
  }

  /// Applies the next evaluation.
  ///
  /// @return its samples of `ALERTS` and `ALERTS_FOR_STATE`
  /// @throws EvaluationException if the active alerts exceed the group's limit
  public List<Sample> step(Instant at, List<AlertResult> results) throws EvaluationException {
    var present = new HashSet<Track>();
    for (AlertResult result : results) {
      Track track = track(result);
      track.result = result;
      if (result.timer().isPresent()) {
        track.state = result.timer();
      }
      present.add(track);
    }
    last = at;
    var samples = new ArrayList<Sample>();
    for (Track track : tracks.values()) {
      Optional<AlertState> next = AlertState.next(track.state, present.contains(track), at, delays);
      Episode.between(track.state, next, at)
          .ifPresent(ended -> {
            track.episodes.add(ended);
            ended.firedAt().ifPresent(start -> track.resultsByStart.put(start, track.result));
          });
      track.state = next;
      AlertSeries.add(spec, track.result.labels(), next, group.sampleMillis(at), samples);
      if (next.orElse(null) instanceof Firing) {
        lastFired = Optional.of(at);
      }
    }
    int limit = group.spec().limit();
    if (limit > 0 && samples.size() / 2 > limit) {
      throw AlertingRules.limitExceeded(limit, samples.size() / 2);
    }
    return samples;
  }

  /// The alerts that the last step has resolved, each with the sample time from which its input
  /// matters.
  public Map<Labels, Long> justResolved() {
    var resolved = new HashMap<Labels, Long>();
    for (Track track : tracks.values()) {
      if (track.state.orElse(null) instanceof AlertState.Resolved over
          && over.resolvedAt().equals(last)) {
        resolved.put(track.result.labels(), group.sampleMillis(keptSince(last)));
      }
    }
    return resolved;
  }

  /// The state of an alert after the fold. It was active in the fold, or is stored.
  RuleAlert outcome(Fingerprint id, Optional<RuleAlert> stored) {
    Instant at = last.plusMillis(1);
    Track track = tracks.get(id);
    if (track == null) {
      RuleAlert alert = stored.orElseThrow();
      return RuleAlerts.evaluated(
          alert,
          alert
              .state()
              .filter(state ->
                  state instanceof AlertState.Resolved over && over.resolvedAt().isBefore(first)),
          at);
    }
    // Peers that know an earlier start restore it against a first timer, which is dated at its
    // start, but not against a corrected one.
    if (stored.isEmpty() && track.state.orElse(null) instanceof Pending pending) {
      at = pending.activeAt();
    }
    AlertResult result = track.result;
    return new RuleAlert(
        result.labels(),
        result.result(),
        result.annotations(),
        result.value(),
        track.state,
        stored.flatMap(RuleAlert::lastSentAt),
        at);
  }

  /// The number of alerts and ended incidents that it keeps in memory.
  public long size() {
    return tracks.values().stream().mapToLong(track -> 1L + track.resultsByStart.size()).sum();
  }

  /// The last evaluation at which an alert was firing.
  public Optional<Instant> lastFired() {
    return lastFired;
  }

  Map<Fingerprint, Track> tracks() {
    return tracks;
  }

  public Instant first() {
    return first;
  }

  /// The last evaluation that it has applied.
  public Instant last() {
    return last;
  }
}
