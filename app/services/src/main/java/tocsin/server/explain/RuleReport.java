package tocsin.server.explain;

import java.util.List;
import java.util.Locale;
import tocsin.reason.Reason;
import tocsin.server.explain.path.PathLine;
import tocsin.server.explain.path.Stage;

/// What an alerting rule was doing.
///
/// @param group empty if the rule is not loaded
/// @param owner the host that evaluates it; empty if unknown, and for a past time
/// @param notes further facts that may matter
/// @param path why it fires, and how it has changed
public record RuleReport(
    String name,
    String group,
    String file,
    String expression,
    String owner,
    State state,
    Reason reason,
    String verdict,
    List<Cause> notes,
    List<PathLine> path) {
  /// A rule that is not evaluated.
  static RuleReport notLoaded(String name, String file, Cause cause) {
    return new RuleReport(
        name,
        "",
        file,
        "",
        "",
        State.FAILED,
        cause.reason(),
        "Not evaluated: " + cause.text(),
        List.of(),
        List.of());
  }

  /// What a short answer shows besides the verdict.
  public List<PathLine> notable() {
    return path.stream()
        .filter(each ->
            each.kind() != PathLine.Kind.DECISION
                || (each.stage() != Stage.RULE && reason != Reason.FIRING))
        .toList();
  }

  /// Whether only the history knows it. A rule that is loaded explains more.
  boolean isFormer() {
    return reason == Reason.RULE_REMOVED || reason == Reason.UPLOAD_REJECTED;
  }

  /// The states of a rule, in the order in which they explain a missing notification.
  public enum State {
    FAILED,
    LATE,
    PENDING,
    FIRING,
    INACTIVE,
    NO_DATA;

    /// The name in the API.
    public String word() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }
}
