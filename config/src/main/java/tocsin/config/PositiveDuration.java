package tocsin.config;

import java.time.Duration;
import tocsin.yaml.Fields;

/// Reads a timeout or an interval of `tocsin.yml`, which cannot be zero.
public final class PositiveDuration {
  private PositiveDuration() {}

  public static Duration read(Fields fields, String key, Duration otherwise) {
    Duration duration = fields.duration(key).orElse(otherwise);
    if (!duration.isPositive()) {
      fields.problem(key, "must be greater than zero");
    }
    return duration;
  }
}
