package tocsin.server.api.tocsin;

import tocsin.labels.Scope;
import tocsin.problem.internal.ListedProblem;

import java.util.List;
import java.util.Optional;

/// What is wrong now, as one member sees it.
@FunctionalInterface
public interface ProblemService {
    /// Those of a scope, or all, with the critical ones first. Does not block.
    List<ListedProblem> within(Optional<Scope> scope);
}
