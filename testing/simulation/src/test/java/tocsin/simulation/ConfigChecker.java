package tocsin.simulation;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import tocsin.server.configs.Change;
import tocsin.server.configs.Content;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.History;

/// Checks the final versions of stored documents against what clients were answered.
///
/// A write is identified by its author, and a client's write follows all versions that its member
/// had when it accepted the write.
final class ConfigChecker {
  private ConfigChecker() {}

  enum Outcome {
    ACKNOWLEDGED,
    REFUSED,
    /// Its member crashed before it answered.
    UNKNOWN
  }

  /// @param content empty for a deletion
  /// @param follows the authors of the versions that it must win against
  record Write(
      String author,
      DocumentKey key,
      Optional<Content> content,
      Set<String> follows,
      Outcome outcome) {
    Write with(Outcome known) {
      return new Write(author, key, content, follows, known);
    }
  }

  /// The violations.
  ///
  /// @param members what each member has after healing
  static List<String> check(
      Collection<Write> writes, List<Function<DocumentKey, History>> members) {
    var problems = new TreeSet<String>();
    for (Write write : writes) {
      History history = members.getFirst().apply(write.key());
      if (members.stream().anyMatch(member -> !member.apply(write.key()).equals(history))) {
        problems.add("members disagree about " + write.key());
      }
      List<String> authors = history.versions().stream().map(Change::author).toList();
      int position = authors.indexOf(write.author());
      if (position < 0) {
        if (write.outcome() == Outcome.ACKNOWLEDGED) {
          problems.add(write.author() + " was acknowledged, and is lost");
        }
      } else if (write.outcome() == Outcome.REFUSED) {
        problems.add(write.author() + " was refused, and took effect");
      } else if (!history.versions().get(position).content().equals(write.content())) {
        problems.add(write.author() + " has other content");
      } else if (authors.subList(0, position).stream().anyMatch(write.follows()::contains)) {
        problems.add(
            write.author()
                + (write.content().isEmpty()
                    ? " deleted a version that has returned"
                    : " is undone by an older version"));
      }
    }
    return List.copyOf(problems);
  }
}
