package tocsin.layout.internal;

import tocsin.labels.Labels;

import java.util.Locale;

/// The common values of the `severity` label, most severe first. Decides colour and order.
public enum Severity {
    CRITICAL,
    WARNING,
    INFO,
    OTHER;

    public static Severity of(Labels labels) {
        return of(labels.get("severity"));
    }

    public static Severity of(String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "critical",
                    "crit",
                    "page",
                    "fatal",
                    "emergency",
                    "disaster",
                    "major",
                    "p0",
                    "sev0",
                    "error",
                    "high",
                    "p1",
                    "sev1" ->
                    CRITICAL;
            case "warning", "warn", "medium", "minor", "ticket", "p2", "sev2" -> WARNING;
            case "info",
                    "informational",
                    "notice",
                    "low",
                    "p3",
                    "p4",
                    "sev3",
                    "sev4",
                    "none",
                    "debug" ->
                    INFO;
            default -> OTHER;
        };
    }

    /// The CSS class.
    public String style() {
        return name().toLowerCase(Locale.ROOT);
    }
}
