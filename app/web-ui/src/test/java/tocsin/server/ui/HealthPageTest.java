package tocsin.server.ui;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.problem.Absence;
import tocsin.problem.ListedProblem;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;
import tocsin.server.member.services.ProblemService;
import tocsin.server.ui.page.Banner;
import tocsin.server.ui.page.BannerPage;

/// The banner, and the page with its details.
class HealthPageTest {
  @AutoClose private final Site site = new Site();
  private final List<ListedProblem> problems = new CopyOnWriteArrayList<>();

  @BeforeEach
  void start() throws Exception {
    var service =
        new ProblemService(() -> problems, this::forget, site.member.services().routing());
    site.start(List.of(new BannerPage(service, Site.rendering(new Banner(service::within)))));
  }

  private CompletableFuture<Void> forget(Absence absence, String author) {
    problems.removeIf(each -> each.absence().equals(Optional.of(absence)));
    return CompletableFuture.completedFuture(null);
  }

  private void list(Problem problem, Optional<Absence> absence) {
    problems.add(new ListedProblem(problem, Instant.EPOCH, Optional.empty(), absence));
  }

  @Test
  void aThousandFailingReceiversKeepThePageSmallAndShowThoseWithAnAlarm() throws Exception {
    for (int i = 0; i < 1000; i++) {
      Problem.State state = i == 700 ? Problem.State.FIRING : Problem.State.PENDING;
      Labels subject = Labels.of("receiver", "r" + i);
      list(
          new Problem(
              ProblemKind.RECEIVER_FAILING, subject, state, "r" + i + " fails", "Check it."),
          Optional.empty());
    }
    assertThat(site.get("/banner").body())
        .contains("r700 fails (and 999 more)", "980 more of this kind")
        .doesNotContain("Retire")
        .hasSizeLessThan(20_000);
  }

  @Test
  void aButtonRetiresADeadSenderOnce() throws Exception {
    ProblemKind kind = ProblemKind.WATCHDOG_EXPIRED;
    var absence =
        Absence.of(kind, Labels.of("site", "eu"), Instant.EPOCH, Labels.EMPTY, "<eu> is gone");
    list(absence.problem(kind, Problem.State.FIRING, "Check it."), Optional.of(absence));

    assertThat(site.get("/banner").body()).contains("value=\"" + absence.id() + "\">Retire");
    assertThat(site.follow(retire(absence)))
        .contains("Retired: &lt;eu&gt; is gone", "No problems found");
    assertThat(retire(absence).statusCode()).isEqualTo(404);
  }

  private HttpResponse<String> retire(Absence absence) throws Exception {
    return site.post("/banner", "id=" + absence.id(), "Sec-Fetch-Site", "same-origin");
  }
}
