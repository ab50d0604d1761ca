package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `heartbeats`, by name. A merge keeps the earliest start and the latest ping,
/// so a member that knows nothing of a heartbeat cannot reset it.
public final class HeartbeatSchema
    implements MapSchema<String, HeartbeatSchema.Entry>, Codec<HeartbeatSchema.Entry> {
  private static final int VERSION = 1;
  private static final Duration RETENTION = Duration.ofDays(7);

  /// What is known of a heartbeat.
  ///
  /// @param since when it was first configured
  /// @param confirmedAt when a member last wrote that it is still configured
  public record Entry(Instant since, Optional<Instant> lastPing, Instant confirmedAt) {}

  @Override
  public String name() {
    return "heartbeats";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<Entry> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Versioned<Entry> merge(Versioned<Entry> a, Versioned<Entry> b) {
    return new Versioned<>(
        merge(a.value(), b.value()), Collections.max(List.of(a.stamp(), b.stamp())));
  }

  static Entry merge(Entry a, Entry b) {
    return new Entry(
        Collections.min(List.of(a.since(), b.since())),
        Stream.concat(a.lastPing().stream(), b.lastPing().stream()).max(Comparator.naturalOrder()),
        Collections.max(List.of(a.confirmedAt(), b.confirmedAt())));
  }

  @Override
  public Instant expiresAt(String name, Entry value) {
    return value.confirmedAt().plus(RETENTION);
  }

  @Override
  public byte[] encode(Entry value) {
    FieldWriter out =
        new FieldWriter(VERSION).instant(value.since()).flag(value.lastPing().isPresent());
    value.lastPing().ifPresent(out::instant);
    return out.instant(value.confirmedAt()).bytes();
  }

  @Override
  public Entry decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var value =
        new Entry(
            in.instant(), in.flag() ? Optional.of(in.instant()) : Optional.empty(), in.instant());
    in.end();
    return value;
  }
}
