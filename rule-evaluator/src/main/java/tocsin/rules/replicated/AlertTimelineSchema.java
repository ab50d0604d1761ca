package tocsin.rules.replicated;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Optional;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Replication;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleStateSchema;
import tocsin.rules.replicated.AlertTimeline.Episode;
import tocsin.rules.replicated.AlertTimeline.Hold;
import tocsin.rules.replicated.AlertTimeline.Span;
import tocsin.rules.time.RuleTiming;

/// The replicated map `rule-timelines`, with the keys of `rule-state`. The last write wins.
public final class AlertTimelineSchema
    implements MapSchema<RuleAlertKey, AlertTimeline>, Codec<AlertTimeline> {
  private static final int VERSION = 1;

  @Override
  public String name() {
    return "rule-timelines";
  }

  @Override
  public Codec<RuleAlertKey> keys() {
    return new RuleStateSchema().keys();
  }

  @Override
  public Codec<AlertTimeline> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  /// A hold must last as long as the state that it qualifies.
  @Override
  public Instant expiresAt(RuleAlertKey key, AlertTimeline value) {
    return value
        .updatedAt()
        .plus(
            value.hold().isPresent()
                ? Replication.LONGEST_ABSENCE
                : RuleTiming.DEFAULT.rewinding().reach());
  }

  @Override
  public byte[] encode(AlertTimeline value) {
    var out = new FieldWriter(VERSION);
    out.flag(value.hold().isPresent());
    value
        .hold()
        .ifPresent(
            hold -> write(out.instant(hold.since()).instant(hold.since()), hold.returnedAt()));
    out.number(value.episodes().size());
    for (Episode episode : value.episodes()) {
      write(out.instant(episode.activeAt()), episode.firedAt());
      out.instant(episode.endedAt());
    }
    out.number(value.notified().size());
    value.notified().forEach(span -> out.instant(span.start()).instant(span.end()));
    out.flag(false);
    return out.instant(value.updatedAt()).bytes();
  }

  @Override
  public AlertTimeline decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    Optional<Hold> hold = Optional.empty();
    if (in.flag()) {
      Instant since = in.instant();
      in.instant(); // when its tolerance began
      hold = Optional.of(new Hold(since, read(in)));
    }
    var episodes = new ArrayList<Episode>();
    for (int left = in.count(5); left > 0; left--) {
      episodes.add(new Episode(in.instant(), read(in), in.instant()));
    }
    var notified = new ArrayList<Span>();
    for (int left = in.count(4); left > 0; left--) {
      notified.add(new Span(in.instant(), in.instant()));
    }
    if (in.flag()) {
      // What the last rewind changed, which the ledger now shows.
      in.flag();
      in.instant();
    }
    var value = new AlertTimeline(hold, episodes, notified, in.instant());
    in.end();
    return value;
  }

  private static void write(FieldWriter out, Optional<Instant> time) {
    out.flag(time.isPresent());
    time.ifPresent(out::instant);
  }

  private static Optional<Instant> read(FieldReader in) {
    return in.flag() ? Optional.of(in.instant()) : Optional.empty();
  }
}
