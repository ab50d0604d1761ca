package tocsin.server.forms;

import java.time.Duration;
import java.time.Instant;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;

/// The replicated map `form-submissions`, by a digest of the user and the request.
public final class SubmissionSchema implements MapSchema<String, Submission> {
  private static final int VERSION = 1;

  /// A phone may send a form again long after it has lost the response.
  private static final Duration RETENTION = Duration.ofDays(1);

  @Override
  public String name() {
    return "form-submissions";
  }

  @Override
  public Codec<String> keys() {
    return Codec.text(VERSION);
  }

  @Override
  public Codec<Submission> values() {
    return new Codec<>() {
      @Override
      public byte[] encode(Submission value) {
        return new FieldWriter(VERSION)
            .text(value.request())
            .instant(value.at())
            .text(value.state().name())
            .text(value.location())
            .text(value.notice())
            .bytes();
      }

      @Override
      public Submission decode(byte[] bytes) {
        var in = new FieldReader(bytes, VERSION);
        var value =
            new Submission(
                in.text(), in.instant(), Submission.State.valueOf(in.text()), in.text(), in.text());
        in.end();
        return value;
      }
    };
  }

  @Override
  public Instant expiresAt(String key, Submission value) {
    return value.at().plus(RETENTION);
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public boolean isContended() {
    return true;
  }
}
