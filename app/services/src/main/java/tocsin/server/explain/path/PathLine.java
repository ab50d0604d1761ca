package tocsin.server.explain.path;

import static tocsin.pipeline.DeliveryStatus.asClause;

import java.util.Locale;

/// One line of an alert's path.
///
/// @param weight how probably it is what the reader asks about
/// @param clause what a verdict says of it
public record PathLine(Stage stage, Kind kind, String text, Weight weight, String clause) {
  /// The order in which findings get into a verdict.
  public enum Weight {
    /// It is on record as the cause of several notifications, or of a missing second one.
    SEQUENCE,
    /// It is on record as the cause of what happened last.
    DECISIVE,
    /// It looks like an oversight.
    LIKELY,
    /// It is unusual, but may be intended.
    POSSIBLE,
    /// The configuration at its normal work, which is the answer if nothing is unusual.
    ORDINARY,
    /// No verdict has it.
    NONE
  }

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

  PathLine(Stage stage, Kind kind, String text) {
    this(stage, kind, text, Weight.NONE, asClause(text));
  }

  /// A copy with another weight.
  public PathLine weighing(Weight other) {
    return weighing(other, clause);
  }

  /// A copy with another weight, and with fewer words for the verdict.
  public PathLine weighing(Weight other, String shortClause) {
    return new PathLine(stage, kind, text, other, shortClause);
  }

  /// A copy that is a likely cause, or none.
  public PathLine leading(boolean isLikely) {
    return weighing(isLikely ? Weight.LIKELY : Weight.NONE);
  }

  /// Whether it is unusual.
  public boolean leads() {
    return weight.compareTo(Weight.ORDINARY) < 0;
  }

  /// Whether it says more than that a stage worked as usual.
  public boolean isNotable() {
    return leads() || kind == Kind.NEAR_MISS || kind == Kind.DIFFERENCE || stage == Stage.ON_CALL;
  }

  /// The heading that the command and the console show beside the text.
  public String title() {
    return switch (kind) {
      case DECISION -> stage.title();
      case NEAR_MISS -> "Near miss";
      case TRIGGER -> stage == Stage.RULE ? "Why firing" : "Why sent";
      case DIFFERENCE -> "Changed";
    };
  }
}
