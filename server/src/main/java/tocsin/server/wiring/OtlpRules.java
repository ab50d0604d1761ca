package tocsin.server.wiring;

import tocsin.config.Otlp;
import tocsin.storage.otlp.OtlpTranslation;

import java.time.Duration;
import java.util.Set;

/// Converts the `otlp` section of `tocsin.yml` to the store's settings.
public final class OtlpRules {
    private OtlpRules() {}

    /// Converts the settings, given the query lookback period.
    public static OtlpTranslation of(Otlp said, Duration lookback) {
        return new OtlpTranslation(
                said.strategy().escapes(),
                said.strategy().suffixes(),
                said.promotesAll(),
                Set.copyOf(said.attributes()),
                said.keepsIdentifying(),
                said.customBuckets(),
                said.promotesScope(),
                said.prefixesUnderscore(),
                said.keepsUnderscores(),
                lookback);
    }
}
