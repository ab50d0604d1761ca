package tocsin.config.internal;

import tocsin.yaml.Fields;

import java.time.Duration;

/// Reads a timeout or an interval of `tocsin.yml`, which cannot be zero.
final class PositiveDuration {
    private PositiveDuration() {}

    static Duration read(Fields fields, String key, Duration otherwise) {
        Duration duration = fields.duration(key).orElse(otherwise);
        if (!duration.isPositive()) {
            fields.problem(key, "must be greater than zero");
        }
        return duration;
    }
}
