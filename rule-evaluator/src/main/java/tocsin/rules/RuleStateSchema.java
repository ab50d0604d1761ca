package tocsin.rules;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.NewerVersionException;

/// The replicated map `rule-state`, from which a new owner continues `for` timers. The later
/// evaluation wins, then the later write. Keeping the earlier start of two partitioned members
/// instead would not be associative, so the engine restores it with a new write.
public final class RuleStateSchema {
  private static final Duration RETENTION = Duration.ofDays(5);
  private static final Duration TOMBSTONE_RETENTION = Duration.ofHours(6);
  private static final int VERSION = 1;
  private static final int MAX_LABELS = 1_000;

  public static final MapSchema<RuleAlertKey, RuleAlert> MAP =
      MapSchema.of(
              "rule-state",
              Sync.AWAITED,
              Codec.asText(key -> key.alert() + key.rule(), RuleStateSchema::key),
              new Values())
          .expiring((_, value) ->
              value.evaluatedAt().plus(value.state().isPresent() ? RETENTION : TOMBSTONE_RETENTION))
          .greatestBy(Comparator.comparing(RuleAlert::evaluatedAt));

  private RuleStateSchema() {}

  private static RuleAlertKey key(String text) {
    if (text.length() < 16) {
      throw new IllegalArgumentException(
          "rule state key is too short: " + text.length() + " characters");
    }
    return new RuleAlertKey(text.substring(16), Fingerprint.parse(text.substring(0, 16)));
  }

  private static final class Values implements Codec<RuleAlert> {
    @Override
    public byte[] encode(RuleAlert value) {
      var bytes = new ByteArrayOutputStream();
      try (var out = new DataOutputStream(bytes)) {
        out.writeByte(VERSION);
        writeLabels(out, value.labels());
        writeLabels(out, value.annotations());
        out.writeDouble(value.value());
        writeState(out, value.state());
        writeInstant(out, value.lastSentAt());
        out.writeLong(value.evaluatedAt().toEpochMilli());
        if (!value.result().equals(value.labels())) {
          writeLabels(out, value.result());
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      return bytes.toByteArray();
    }

    @Override
    public RuleAlert decode(byte[] bytes) {
      try (var in = new DataInputStream(new ByteArrayInputStream(bytes))) {
        int version = in.readUnsignedByte();
        if (version > VERSION) {
          throw new NewerVersionException("version", version, VERSION);
        }
        if (version != VERSION) {
          throw new IllegalArgumentException("unknown rule state version " + version);
        }
        Labels labels = readLabels(in);
        Labels annotations = readLabels(in);
        double value = in.readDouble();
        Optional<AlertState> state = readState(in);
        Optional<Instant> lastSentAt = readInstant(in);
        Instant evaluatedAt = instant(in);
        Labels result = in.available() > 0 ? readLabels(in) : labels;
        return new RuleAlert(labels, result, annotations, value, state, lastSentAt, evaluatedAt);
      } catch (IOException e) {
        throw new IllegalArgumentException(
            "rule state of " + bytes.length + " bytes is truncated", e);
      }
    }
  }

  private static void writeLabels(DataOutputStream out, Labels labels) throws IOException {
    out.writeShort(labels.size());
    for (int i = 0; i < labels.size(); i++) {
      writeText(out, labels.name(i));
      writeText(out, labels.value(i));
    }
  }

  private static Labels readLabels(DataInputStream in) throws IOException {
    int size = in.readUnsignedShort();
    if (size > MAX_LABELS) {
      throw new IllegalArgumentException("invalid rule state with " + size + " labels");
    }
    var labels = new LabelsBuilder();
    for (int i = 0; i < size; i++) {
      labels.set(readText(in), readText(in));
    }
    return labels.build();
  }

  private static void writeText(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  private static String readText(DataInputStream in) throws IOException {
    int length = in.readInt();
    if (length < 0 || length > in.available()) {
      throw new IllegalArgumentException(
          "invalid string length of " + length + " bytes in a rule state");
    }
    return new String(in.readNBytes(length), StandardCharsets.UTF_8);
  }

  private static void writeState(DataOutputStream out, Optional<AlertState> state)
      throws IOException {
    switch (state.orElse(null)) {
      case null -> out.writeByte(0);
      case AlertState.Pending(Instant activeAt) -> {
        out.writeByte(1);
        out.writeLong(activeAt.toEpochMilli());
      }
      case AlertState.Firing(Instant activeAt, Instant firedAt, Optional<Instant> keptSince) -> {
        out.writeByte(2);
        out.writeLong(activeAt.toEpochMilli());
        out.writeLong(firedAt.toEpochMilli());
        writeInstant(out, keptSince);
      }
      case AlertState.Resolved(Instant activeAt, Instant firedAt, Instant resolvedAt) -> {
        out.writeByte(3);
        out.writeLong(activeAt.toEpochMilli());
        out.writeLong(firedAt.toEpochMilli());
        out.writeLong(resolvedAt.toEpochMilli());
      }
    }
  }

  private static Optional<AlertState> readState(DataInputStream in) throws IOException {
    int kind = in.readUnsignedByte();
    return switch (kind) {
      case 0 -> Optional.empty();
      case 1 -> Optional.of(new AlertState.Pending(instant(in)));
      case 2 -> Optional.of(new AlertState.Firing(instant(in), instant(in), readInstant(in)));
      case 3 -> Optional.of(new AlertState.Resolved(instant(in), instant(in), instant(in)));
      default -> throw new IllegalArgumentException("unknown rule state kind " + kind);
    };
  }

  private static Instant instant(DataInputStream in) throws IOException {
    return Instant.ofEpochMilli(in.readLong());
  }

  private static void writeInstant(DataOutputStream out, Optional<Instant> instant)
      throws IOException {
    out.writeBoolean(instant.isPresent());
    if (instant.isPresent()) {
      out.writeLong(instant.get().toEpochMilli());
    }
  }

  private static Optional<Instant> readInstant(DataInputStream in) throws IOException {
    return in.readBoolean() ? Optional.of(instant(in)) : Optional.empty();
  }
}
