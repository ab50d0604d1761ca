package tocsin.alerts;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.labels.Labels;
import tocsin.labels.TextPool;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `alerts`. Each key has one writer, so the newest write wins. Resolved alerts
/// are kept so that they can still be notified after a full outage. Retention starts no earlier
/// than their arrival, because clients send end times far in the past.
public final class AlertSchema implements MapSchema<AlertKey, Alert> {
  private static final int VERSION = 1;

  private static final int EXPECTED = 512;
  private static final int EXPECTED_OF_KEY = 48;

  private final Duration keepResolved;
  private final AlertPool pool;
  private final boolean keepsPresentation;

  /// A schema that keeps alerts for `keepResolved` after their end, and writes exactly the bytes of
  /// release 0.1.0: no UTC offsets and no empty annotations. Other maps can embed its values.
  public AlertSchema(Duration keepResolved) {
    this(keepResolved, AlertPool.small(), false);
  }

  /// A schema that keeps alerts for `keepResolved` after they resolve.
  ///
  /// @param pool interns decoded labels and annotations
  public AlertSchema(Duration keepResolved, AlertPool pool) {
    this(keepResolved, pool, true);
  }

  private AlertSchema(Duration keepResolved, AlertPool pool, boolean keepsPresentation) {
    this.keepsPresentation = keepsPresentation;
    this.keepResolved = keepResolved;
    this.pool = pool;
  }

  @Override
  public String name() {
    return "alerts";
  }

  @Override
  public Codec<AlertKey> keys() {
    return new Keys(pool.texts());
  }

  @Override
  public Codec<Alert> values() {
    return new Values(pool, keepsPresentation);
  }

  private static Labels nonEmpty(Labels annotations) {
    return annotations.filter(name -> !annotations.get(name).isEmpty());
  }

  @Override
  public Duration longestAbsence() {
    return Duration.ofHours(1);
  }

  @Override
  public Instant expiresAt(AlertKey key, Alert value) {
    Instant received = value.updatedAt();
    Instant end = value.endsAt();
    return (end.isAfter(received) ? end : received).plus(keepResolved);
  }

  private record Keys(TextPool texts) implements Codec<AlertKey> {
    @Override
    public byte[] encode(AlertKey key) {
      return fields(key, new FieldWriter(VERSION, EXPECTED_OF_KEY)).bytes();
    }

    @Override
    public void write(AlertKey key, FieldWriter into) {
      into.inner(VERSION, fields -> fields(key, fields));
    }

    private static FieldWriter fields(AlertKey key, FieldWriter into) {
      return into.fixed(key.bits()).text(key.source());
    }

    @Override
    public AlertKey decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      var key = new AlertKey(fields.fixed(), fields.text(texts));
      fields.end();
      return key;
    }
  }

  private record Values(AlertPool pool, boolean keepsPresentation) implements Codec<Alert> {
    @Override
    public byte[] encode(Alert alert) {
      var fields = new FieldWriter(VERSION, EXPECTED);
      fields(alert, fields);
      return fields.bytes();
    }

    @Override
    public void write(Alert alert, FieldWriter into) {
      into.inner(VERSION, fields -> fields(alert, fields));
    }

    private void fields(Alert alert, FieldWriter into) {
      Alert.Offsets offsets = keepsPresentation ? alert.offsets() : Alert.Offsets.UTC;
      into.labels(alert.labels())
          .labels(keepsPresentation ? alert.annotations() : nonEmpty(alert.annotations()));
      new StoredTime(alert.startsAt(), offsets.start()).write(into);
      new StoredTime(alert.endsAt(), offsets.end()).write(into);
      into.instant(alert.updatedAt()).text(alert.generatorUrl()).flag(alert.timedOut());
    }

    private Labels annotations(FieldReader fields) {
      var pairs = new String[2 * fields.count(2)];
      Arrays.setAll(pairs, _ -> fields.text(pool.texts()));
      return Labels.annotations(pairs);
    }

    @Override
    public Alert decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      Labels labels = fields.labels(pool.texts());
      Labels annotations = annotations(fields);
      StoredTime start = StoredTime.read(fields);
      StoredTime end = StoredTime.read(fields);
      Instant updatedAt = fields.instant();
      String url = fields.text(pool.texts());
      var alert =
          new Alert(
              pool.keep(labels, annotations, url),
              start.instant(),
              end.instant(),
              updatedAt,
              fields.flag());
      fields.end();
      return alert.withOffsets(start.offset(), end.offset());
    }
  }
}
