package tocsin.rules;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;

/// A validated rule. Its labels include the group's, and override them.
public sealed interface RuleSpec {
  /// The name of the series or of the alert.
  String name();

  /// The expression as written.
  String expression();

  /// Labels added to each result; templates for an alerting rule. An empty value removes the label.
  SequencedMap<String, String> labels();

  /// The line number in the file, starting at 1.
  int line();

  /// The error with which every evaluation fails, if the rule could not be read whole.
  Optional<String> failure();

  /// The rule's kind, name and sorted labels. State survives a reload if the identity is unchanged,
  /// so editing the expression, `for` or annotations does not reset it.
  default String identity() {
    return kind() + name() + " " + new TreeMap<>(labels());
  }

  /// The identity in older stored state, with labels in file order.
  default String formerIdentity() {
    return kind() + name() + " " + labels();
  }

  private String kind() {
    return switch (this) {
      case Recording _ -> "record ";
      case Alerting _ -> "alert ";
    };
  }

  /// Returns a copy with another line number.
  default RuleSpec atLine(int other) {
    return switch (this) {
      case Recording rule ->
          new Recording(rule.name(), rule.expression(), rule.labels(), other, rule.failure());
      case Alerting rule ->
          new Alerting(
              rule.name(),
              rule.expression(),
              rule.holdFor(),
              rule.keepFiringFor(),
              rule.labels(),
              rule.annotations(),
              other,
              rule.failure());
    };
  }

  private static SequencedMap<String, String> copy(SequencedMap<String, String> map) {
    return Collections.unmodifiableSequencedMap(new LinkedHashMap<>(map));
  }

  /// Records the result under a new name.
  record Recording(
      String name,
      String expression,
      SequencedMap<String, String> labels,
      int line,
      Optional<String> failure)
      implements RuleSpec {
    /// Copies the labels.
    public Recording {
      labels = copy(labels);
    }

    /// A rule that can be evaluated.
    public Recording(
        String name, String expression, SequencedMap<String, String> labels, int line) {
      this(name, expression, labels, line, Optional.empty());
    }
  }

  /// Raises an alert for each series of the result.
  ///
  /// @param holdFor how long the condition must hold before the alert fires
  /// @param keepFiringFor how long an alert keeps firing after the condition ends
  /// @param annotations templates
  record Alerting(
      String name,
      String expression,
      Duration holdFor,
      Duration keepFiringFor,
      SequencedMap<String, String> labels,
      SequencedMap<String, String> annotations,
      int line,
      Optional<String> failure)
      implements RuleSpec {
    /// Copies the maps.
    public Alerting {
      labels = copy(labels);
      annotations = copy(annotations);
    }

    /// A rule that can be evaluated.
    public Alerting(
        String name,
        String expression,
        Duration holdFor,
        Duration keepFiringFor,
        SequencedMap<String, String> labels,
        SequencedMap<String, String> annotations,
        int line) {
      this(name, expression, holdFor, keepFiringFor, labels, annotations, line, Optional.empty());
    }
  }
}
