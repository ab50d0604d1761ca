package tocsin.server.member.services;

import com.google.common.base.Suppliers;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import tocsin.labels.Scope;
import tocsin.problem.Absence;
import tocsin.problem.ListedProblem;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.server.member.environment.LoopCalls;

/// The problems that a scope sees: those with its label, and those of the receivers that only its
/// alerts reach.
public final class ProblemService {
  private final Supplier<List<ListedProblem>> all;
  private final BiFunction<Absence, String, CompletableFuture<Void>> retirement;
  private final TeamRouting routing;

  public ProblemService(
      Supplier<List<ListedProblem>> all,
      BiFunction<Absence, String, CompletableFuture<Void>> retirement,
      TeamRouting routing) {
    this.all = all;
    this.retirement = retirement;
    this.routing = routing;
  }

  /// What is wrong now, with the critical problems first.
  public List<ListedProblem> within(Optional<Scope> scope) {
    if (scope.isEmpty()) {
      return all.get();
    }
    Supplier<VisibleRouting> visible = Suppliers.memoize(() -> routing.visibleTo(scope.get()));
    return all.get().stream()
        .filter(each -> {
          Problem problem = each.problem();
          boolean isOfReceiver =
              problem.kind() == ProblemKind.RECEIVER_FAILING
                  || problem.kind() == ProblemKind.PAGING_FAILED;
          return isOfReceiver
              ? visible.get().monitors(problem.subject().get("receiver"))
              : scope.get().contains(problem.subject());
        })
        .toList();
  }

  /// Ends the problem about something that is gone on purpose, on all members.
  ///
  /// @return the problem; empty if the scope has none with that ID
  public Optional<ListedProblem> retire(Optional<Scope> scope, String id, String author)
      throws InterruptedException {
    for (ListedProblem each : within(scope)) {
      if (each.absence().isPresent() && each.absence().get().id().equals(id)) {
        LoopCalls.await(retirement.apply(each.absence().get(), author));
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }
}
