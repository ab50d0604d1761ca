package tocsin.server.explain.path;

import java.util.Locale;

/// The stages between a sample and a person, in order.

public enum Stage {
  RULE,
  ALERT,
  ROUTE,
  GROUP,
  MUTING,
  ON_CALL,
  NOTIFICATION;

  /// The name in the API.
  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /// The name for people.
  public String title() {
    return ShortForms.sentence(word().replace('-', ' '));
  }

  /// What this stage decided.
  public PathLine decided(String text) {
    return new PathLine(this, PathLine.Kind.DECISION, text);
  }

  /// What nearly applied at this stage.
  public PathLine missed(String text) {
    return new PathLine(this, PathLine.Kind.NEAR_MISS, text);
  }

  /// Why this stage caused a notification.
  public PathLine triggered(String text) {
    return new PathLine(this, PathLine.Kind.TRIGGER, text);
  }

  /// How the configuration of this stage differs from an earlier or a written one.
  public PathLine differs(String text) {
    return new PathLine(this, PathLine.Kind.DIFFERENCE, text);
  }
}
