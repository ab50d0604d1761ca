package tocsin.server.api.tocsin;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.problem.ListedProblem;

/// What is wrong now, as one member sees it.
public interface ProblemService {
  /// Those of a scope, or all, with the critical ones first. Does not block.
  List<ListedProblem> within(Optional<Scope> scope);

  /// Ends the problem about something that is gone on purpose, on all members. Blocks.
  ///
  /// @return the problem; empty if the scope has none with that ID
  Optional<ListedProblem> retire(Optional<Scope> scope, String id, String author)
      throws InterruptedException;
}
