package tocsin.config.settings;

import java.time.Duration;
import tocsin.yaml.Fields;

/// `evaluation.catch_up_wait`: the longest wait for senders after an outage of a remote storage.
public final class CatchUpWait {
  /// vmagent retries about once a minute, and then has to deliver its queue.
  public static final Duration DEFAULT = Duration.ofSeconds(90);

  private CatchUpWait() {}

  /// The setting of a section `evaluation`.
  public static Duration read(Fields evaluation) {
    return evaluation.duration("catch_up_wait").orElse(DEFAULT);
  }
}
