package tocsin.late.hidden;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.TreeSet;
import tocsin.labels.Fingerprint;
import tocsin.late.hidden.Occurrences.Occurrence;
import tocsin.late.hold.HoldSchema;
import tocsin.late.hold.Period;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `unnotified-incidents`.
public final class OccurrenceSchema
    implements MapSchema<Fingerprint, Occurrences>, Codec<Occurrences> {
  private static final int VERSION = 1;

  private final Duration retention;

  /// A schema that keeps an entry for `retention` after its last change.
  public OccurrenceSchema(Duration retention) {
    this.retention = retention;
  }

  @Override
  public String name() {
    return "unnotified-incidents";
  }

  @Override
  public Codec<Fingerprint> keys() {
    return new HoldSchema().keys();
  }

  @Override
  public Codec<Occurrences> values() {
    return this;
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public Versioned<Occurrences> merge(Versioned<Occurrences> a, Versioned<Occurrences> b) {
    return new Versioned<>(
        a.value().merge(b.value()), Collections.max(List.of(a.stamp(), b.stamp())));
  }

  @Override
  public boolean outlastsAbsence() {
    return false;
  }

  @Override
  public Instant expiresAt(Fingerprint key, Occurrences value) {
    return value.writtenAt().plus(retention);
  }

  @Override
  public byte[] encode(Occurrences value) {
    FieldWriter out = new FieldWriter(VERSION).number(value.sent().size());
    for (Occurrence each : value.sent()) {
      out.instant(each.time().start()).instant(each.time().end());
      out.number(each.unnotified().size());
      new TreeSet<>(each.unnotified()).forEach(out::text);
    }
    out.number(value.rewound().incidents().size());
    value.rewound().incidents().forEach(each -> out.instant(each.start()).instant(each.end()));
    return out.instant(value.rewound().through()).instant(value.writtenAt()).bytes();
  }

  @Override
  public Occurrences decode(byte[] bytes) {
    var in = new FieldReader(bytes, VERSION);
    var sent = new ArrayList<Occurrence>();
    for (int left = in.count(3); left > 0; left--) {
      var time = new Period(in.instant(), in.instant());
      var routes = new HashSet<String>();
      for (int more = in.count(1); more > 0; more--) {
        routes.add(in.text());
      }
      sent.add(new Occurrence(time, routes));
    }
    var incidents = new ArrayList<Period>();
    for (int left = in.count(2); left > 0; left--) {
      incidents.add(new Period(in.instant(), in.instant()));
    }
    var value =
        new Occurrences(sent, new Occurrences.Rewound(in.instant(), incidents), in.instant());
    in.end();
    return value;
  }
}
