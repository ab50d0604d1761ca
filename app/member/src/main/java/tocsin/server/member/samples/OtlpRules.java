package tocsin.server.member.samples;

import java.time.Duration;
import java.util.Set;
import tocsin.config.settings.Otlp;
import tocsin.storage.otlp.OtlpTranslation;

/// Converts the `otlp` section of `tocsin.yml` to the store's settings.
public final class OtlpRules {
  private OtlpRules() {}

  /// Converts the settings, given the query lookback period.
  public static OtlpTranslation of(Otlp configured, Duration lookback) {
    return new OtlpTranslation(
        configured.strategy().escapes(),
        configured.strategy().suffixes(),
        configured.promotesAll(),
        Set.copyOf(configured.attributes()),
        configured.keepsIdentifying(),
        configured.customBuckets(),
        configured.promotesScope(),
        configured.prefixesUnderscore(),
        configured.keepsUnderscores(),
        lookback);
  }
}
