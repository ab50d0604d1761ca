package tocsin.server.explain;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.server.rulenames.RuleName;

/// A way in which what is written differs from what runs.
///
/// @param team who may see it, besides readers without a scope
/// @param rule empty if it concerns the whole file
/// @param cause a clause that quotes nothing but names of files and rules, and the text of rules
public record FileDifference(
    String file, Optional<Scope> team, Optional<RuleName> rule, Cause cause) {
  /// A copy that says where or when it holds.
  public FileDifference prefixed(String words) {
    return new FileDifference(file, team, rule, new Cause(cause.reason(), words + cause.text()));
  }

  /// The differences on all members.
  ///
  /// @param warnings the members that did not answer
  public record Report(List<FileDifference> differences, List<String> warnings) {
    /// No differences.
    public static final Report NONE = new Report(List.of(), List.of());

    /// The same for the explanation of a past time, when the files may have been others.
    Report asOfToday() {
      return new Report(
          differences.stream().map(each -> each.prefixed("today, ")).toList(), warnings);
    }

    /// What a reader may see.
    public Report within(Optional<Scope> reader) {
      return new Report(
          differences.stream()
              .filter(
                  each -> reader.isEmpty() || each.team.filter(reader.get()::includes).isPresent())
              .toList(),
          warnings);
    }
  }
}
