package tocsin.server.ui.page;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Scope;
import tocsin.problem.ListedProblem;
import tocsin.problem.Problem;
import tocsin.server.http.RequestScope;

/// The notices at the top of every page: one for each kind of problem.
public record Banner(Function<Optional<Scope>, List<ListedProblem>> problems) {
  /// Of one kind, on the page with the details.
  private static final int MAX_DETAILS = 20;

  /// One item of the banner.
  ///
  /// @param level `critical` or `warning`
  /// @param href the page with details, relative to the root
  /// @param details the first problems of its kind
  /// @param omitted the number of the others; empty if there are none
  record Notice(
      String level, String text, String href, List<ListedProblem> details, String omitted) {}

  /// The notices of one page. A phone shows only the first, and the number of the others.
  record Notices(List<Notice> all) {
    boolean any() {
      return !all.isEmpty();
    }

    String others() {
      return all.size() > 1 ? (all.size() - 1) + " more" : "";
    }
  }

  /// The notices for the current request, with the critical ones first.
  ///
  /// @param unconfined whether the user may see everything, even if the page shows one team
  List<Notice> notices(boolean unconfined) {
    Stream<ListedProblem> ofServer =
        problems.apply(Optional.empty()).stream()
            .filter(each -> unconfined && each.team().isEmpty());
    return Stream.concat(problems.apply(RequestScope.current()).stream(), ofServer)
        .distinct()
        .collect(
            Collectors.groupingBy(each -> each.problem().kind(), TreeMap::new, Collectors.toList()))
        .values()
        .stream()
        .map(Banner::notice)
        .toList();
  }

  private static Notice notice(List<ListedProblem> ofKind) {
    List<ListedProblem> details =
        ofKind.stream()
            .sorted(Comparator.comparing((ListedProblem each) -> each.problem().state()).reversed())
            .limit(MAX_DETAILS)
            .toList();
    Problem first = details.getFirst().problem();
    int omitted = ofKind.size() - details.size();
    return new Notice(
        first.kind().level(),
        first.summary() + (ofKind.size() > 1 ? " (and " + (ofKind.size() - 1) + " more)" : ""),
        first.kind().page(),
        details,
        omitted > 0 ? String.valueOf(omitted) : "");
  }
}
