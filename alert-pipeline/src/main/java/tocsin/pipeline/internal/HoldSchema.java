package tocsin.pipeline.internal;

import tocsin.labels.Fingerprint;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;

/// The replicated map `alert-holds`. The last write wins.
public final class HoldSchema
        implements MapSchema<Fingerprint, HoldSchema.Hold>, Codec<HoldSchema.Hold> {
    private static final int VERSION = 1;

    /// An alert that has ended on the samples so far, and whose resolution waits for late ones.
    ///
    /// @param end the end that it would get; empty once it fires again
    /// @param updatedAt the update time of the alert's version that said so
    public record Hold(Optional<Instant> end, Instant updatedAt, Instant writtenAt) {}

    @Override
    public String name() {
        return "alert-holds";
    }

    @Override
    public Codec<Fingerprint> keys() {
        return new Codec<>() {
            @Override
            public byte[] encode(Fingerprint key) {
                return key.toString().getBytes(StandardCharsets.UTF_8);
            }

            @Override
            public Fingerprint decode(byte[] bytes) {
                return Fingerprint.parse(new String(bytes, StandardCharsets.UTF_8));
            }
        };
    }

    @Override
    public Codec<Hold> values() {
        return this;
    }

    /// Members of releases up to 0.3.0 do not have this map.
    @Override
    public boolean isAwaited() {
        return false;
    }

    @Override
    public Instant expiresAt(Fingerprint key, Hold value) {
        return value.writtenAt().plus(Holds.VALIDITY);
    }

    @Override
    public byte[] encode(Hold value) {
        FieldWriter out = new FieldWriter(VERSION).flag(value.end().isPresent());
        value.end().ifPresent(out::instant);
        return out.instant(value.updatedAt()).instant(value.writtenAt()).bytes();
    }

    @Override
    public Hold decode(byte[] bytes) {
        var in = new FieldReader(bytes, VERSION);
        var value =
                new Hold(
                        in.flag() ? Optional.of(in.instant()) : Optional.empty(),
                        in.instant(),
                        in.instant());
        in.end();
        return value;
    }
}
