package tocsin.server.ui.page;

import tocsin.problem.internal.ListedProblem;
import tocsin.problem.internal.Problem;
import tocsin.server.api.tocsin.ProblemService;
import tocsin.server.http.RequestScope;

import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The notices at the top of every page: one for each kind of problem.
public record Banner(ProblemService problems) {
    /// One item of the banner.
    ///
    /// @param level `critical` or `warning`
    /// @param href the page with details, relative to the root
    /// @param details all problems of its kind
    record Notice(String level, String text, String href, List<Problem> details) {}

    /// The notices of one page. A phone shows only the first, and the number of the others.
    record Notices(List<Notice> all) {
        String others() {
            return all.size() > 1 ? (all.size() - 1) + " more" : "";
        }
    }

    /// The notices for the current request, with the critical ones first.
    ///
    /// @param unconfined whether the user may see everything, even if the page shows one team
    List<Notice> notices(boolean unconfined) {
        Stream<ListedProblem> ofServer =
                problems.within(Optional.empty()).stream()
                        .filter(each -> unconfined && each.team().isEmpty());
        return Stream.concat(problems.within(RequestScope.current()).stream(), ofServer)
                .map(ListedProblem::problem)
                .distinct()
                .collect(Collectors.groupingBy(Problem::kind, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(Banner::notice)
                .toList();
    }

    private static Notice notice(List<Problem> ofKind) {
        Problem first = ofKind.getFirst();
        String others = ofKind.size() > 1 ? " (and " + (ofKind.size() - 1) + " more)" : "";
        return new Notice(
                first.kind().level(), first.summary() + others, first.kind().page(), ofKind);
    }
}
