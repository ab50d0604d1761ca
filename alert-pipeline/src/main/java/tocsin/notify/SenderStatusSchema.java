package tocsin.notify;

import java.time.Duration;
import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `readiness`: the readiness of each member.
public final class SenderStatusSchema
    implements MapSchema<String, SenderStatusSchema.SenderStatus> {
  private static final int VERSION = 2;

  /// A live member without an entry counts as ready.
  private static final Duration KEPT = Duration.ofDays(1);

  /// A member's status.
  ///
  /// @param begun whether it is ready to send
  /// @param since a time from which `begun` has not changed
  /// @param routes a hash of its routing tree, or 0 if unknown
  public record SenderStatus(boolean begun, Instant since, int routes) {}

  @Override
  public String name() {
    return "duty";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<SenderStatus> values() {
    return new Codec<>() {
      @Override
      public byte[] encode(SenderStatus shift) {
        return new FieldWriter(VERSION)
            .flag(shift.begun())
            .instant(shift.since())
            .signed(shift.routes())
            .bytes();
      }

      @Override
      public SenderStatus decode(byte[] bytes) {
        var fields = new FieldReader(bytes, VERSION);
        boolean begun = fields.flag();
        Instant since = fields.instant();
        int routes = fields.version() == 1 ? 0 : (int) fields.signed();
        var shift = new SenderStatus(begun, since, routes);
        fields.end();
        return shift;
      }
    };
  }

  @Override
  public Instant expiresAt(String member, SenderStatus shift) {
    return shift.since().plus(KEPT);
  }
}
