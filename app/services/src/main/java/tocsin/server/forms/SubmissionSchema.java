package tocsin.server.forms;

import java.time.Duration;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `form-submissions`, by a digest of the user and the request.
public final class SubmissionSchema {
  /// A phone may send a form again long after it has lost the response.
  private static final Duration RETENTION = Duration.ofDays(1);

  private static final Codec<Submission> VALUES =
      Codec.of(
          1,
          (out, value) -> {
            out.text(value.request()).instant(value.at()).text(value.state().name());
            out.text(value.location()).text(value.notice());
          },
          in ->
              new Submission(
                  in.text(),
                  in.instant(),
                  Submission.State.valueOf(in.text()),
                  in.text(),
                  in.text()));

  public static final MapSchema<String, Submission> MAP =
      MapSchema.of("form-submissions", Sync.BACKGROUND, Codec.text(1), VALUES)
          .expiring((_, value) -> value.at().plus(RETENTION))
          .with(Trait.CONTENDED);

  private SubmissionSchema() {}
}
