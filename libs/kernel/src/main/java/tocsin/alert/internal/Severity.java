package tocsin.alert.internal;

import tocsin.labels.Labels;

import java.util.Locale;

/// The common values of the `severity` label, most severe first. Decides the colour and order in
/// messages, and how urgent an alarm may be.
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
            case "warning", "warn", "medium", "minor", "ticket", "task", "notify", "p2", "sev2" ->
                    WARNING;
            case "info",
                    "informational",
                    "notice",
                    "low",
                    "fyi",
                    "p3",
                    "p4",
                    "p5",
                    "sev3",
                    "sev4",
                    "sev5",
                    "none",
                    "debug" ->
                    INFO;
            default -> OTHER;
        };
    }

    /// Whether an alert may need an immediate response. Only a known low severity rules that out.
    public boolean isUrgent() {
        return this == CRITICAL || this == OTHER;
    }

    /// The CSS class.
    public String style() {
        return name().toLowerCase(Locale.ROOT);
    }
}
