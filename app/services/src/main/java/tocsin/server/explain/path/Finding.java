package tocsin.server.explain.path;

import java.util.Locale;

/// One line of an alert's path.
///
/// @param leads whether it is unusual enough to be part of the verdict

public record Finding(Stage stage, Kind kind, String text, boolean leads) {
    /// The answers that a stage can give.
    public enum Kind {
        DECISION,
        NEAR_MISS,
        TRIGGER,
        DIFFERENCE;

        /// The name in the API.
        public String word() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    Finding(Stage stage, Kind kind, String text) {
        this(stage, kind, text, false);
    }

    /// A copy that is part of the verdict, or is not.
    public Finding leading(boolean isUnusual) {
        return new Finding(stage, kind, text, isUnusual);
    }

    /// The heading that the command and the console show beside the text.
    public String title() {
        return switch (kind) {
            case DECISION -> Words.sentence(stage.word().replace('-', ' '));
            case NEAR_MISS -> "Near miss";
            case TRIGGER -> stage == Stage.RULE ? "Why firing" : "Why sent";
            case DIFFERENCE -> "Changed";
        };
    }
}
