package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Response;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Quoting;
import tocsin.problem.ListedProblem;
import tocsin.problem.Problem;
import tocsin.server.http.Caller;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.ProblemService;
import tocsin.server.responses.ProblemResponse;

/// `/api/tocsin/v1/problems`: what is wrong now.
@Path("/api/tocsin/v1/problems")
@Scoped(Scoping.CONFINED)
public final class ProblemsResource {
  private final ProblemService problems;

  public ProblemsResource(ProblemService problems) {
    this.problems = problems;
  }

  @GET
  public Response list() {
    List<ListedProblem> all = problems.within(RequestScope.current());
    return JsonAnswer.of(Lists.transform(all, ProblemsResource::response));
  }

  @POST
  @Path("{id}/retire")
  public Response retire(@PathParam("id") String id) throws InterruptedException {
    Optional<ListedProblem> retired =
        problems.retire(RequestScope.current(), id, Caller.current().name());
    if (retired.isEmpty()) {
      throw JsonAnswer.refused(
          404,
          "no problem has the ID "
              + Quoting.quote(id)
              + "; it may have ended. `tocsin problems` lists the current ones");
    }
    return JsonAnswer.of(response(retired.get()));
  }

  private static ProblemResponse response(ListedProblem listed) {
    Problem problem = listed.problem();
    return new ProblemResponse(
        listed.absence().map(absence -> absence.id()),
        problem.kind().word(),
        problem.subject().toMap(),
        listed.since().truncatedTo(ChronoUnit.SECONDS),
        listed.team(),
        problem.state().word(),
        problem.summary(),
        problem.advice(),
        "/" + problem.kind().manualPage());
  }
}
