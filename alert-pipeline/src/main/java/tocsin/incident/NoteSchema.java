package tocsin.incident;

import java.time.Instant;
import java.util.stream.IntStream;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `notes`, by ID. A note never changes, and the history outlasts it.
public final class NoteSchema implements MapSchema<String, Note> {
  private static final int VERSION = 1;

  @Override
  public String name() {
    return "notes";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<Note> values() {
    return new Values();
  }

  @Override
  public Instant expiresAt(String id, Note value) {
    return value.at().plus(Acknowledgements.LONGEST);
  }

  @Override
  public boolean isRefusedWithoutDisk() {
    return true;
  }

  private static final class Values implements Codec<Note> {
    @Override
    public byte[] encode(Note value) {
      var fields = new FieldWriter(VERSION).text(value.by()).text(value.text());
      fields.instant(value.at()).instant(value.episode()).texts(value.common().toMap());
      fields.number(value.alerts().size());
      value.alerts().forEach(alert -> fields.fixed(alert.bits()));
      return fields.bytes();
    }

    @Override
    public Note decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      var value =
          new Note(
              fields.text(),
              fields.text(),
              fields.instant(),
              fields.instant(),
              Labels.of(fields.texts()),
              IntStream.range(0, fields.count(Long.BYTES))
                  .mapToObj(_ -> new Fingerprint(fields.fixed()))
                  .toList());
      fields.end();
      return value;
    }
  }
}
