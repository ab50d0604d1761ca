package tocsin.incident;

import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import tocsin.labels.Labels;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `taken-groups`. The last write wins; a taking that it loses covers nothing.
public final class TakingSchema implements MapSchema<IncidentKey, TakingSchema.Entry> {
  private static final int VERSION = 1;

  /// The takings of a group, one for each person, and the time of the write.
  public record Entry(List<Taking> takings, Instant at) {}

  @Override
  public String name() {
    return "taken-groups";
  }

  @Override
  public Codec<IncidentKey> keys() {
    return new IncidentSchema.Keys();
  }

  @Override
  public Codec<Entry> values() {
    return new Values();
  }

  @Override
  public Instant expiresAt(IncidentKey key, Entry value) {
    return value.at().plus(Acknowledgements.STANDARD);
  }

  private static final class Values implements Codec<Entry> {
    @Override
    public byte[] encode(Entry value) {
      var fields = new FieldWriter(VERSION).instant(value.at()).number(value.takings().size());
      for (Taking each : value.takings()) {
        fields.text(each.by()).text(each.comment());
        fields.instant(each.at()).instant(each.actedAt()).instant(each.until());
        fields.text(each.onCall()).text(each.route()).number(each.teamLabels().size());
        each.teamLabels().forEach(fields::text);
        fields.number(each.kinds().size());
        each.kinds().forEach(kind -> fields.texts(kind.toMap()));
      }
      return fields.bytes();
    }

    @Override
    public Entry decode(byte[] bytes) {
      var fields = new FieldReader(bytes, VERSION);
      Instant at = fields.instant();
      List<Taking> takings =
          list(
              fields,
              () ->
                  new Taking(
                      fields.text(),
                      fields.text(),
                      fields.instant(),
                      fields.instant(),
                      fields.instant(),
                      fields.text(),
                      fields.text(),
                      list(fields, fields::text),
                      list(fields, () -> Labels.of(fields.texts()))));
      fields.end();
      return new Entry(takings, at);
    }

    private static <T> List<T> list(FieldReader fields, Supplier<T> item) {
      return IntStream.range(0, fields.count(1)).mapToObj(_ -> item.get()).toList();
    }
  }
}
