package tocsin.server.ui.page;

import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.MultivaluedMap;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Map;
import java.util.Optional;
import tocsin.problem.ListedProblem;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.ProblemService;
import tocsin.server.ui.page.Rendering.Page;

/// `/banner`: every open page polls this, which also detects a lost connection.
@Path("/banner")
@Scoped(Scoping.CONFINED)
public final class BannerPage {
  private final ProblemService problems;
  private final Rendering render;

  public BannerPage(ProblemService problems, Rendering render) {
    this.problems = problems;
    this.render = render;
  }

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers) {
    return render.answer(Page.still("banner", "Health", "Health", Map.of()), uri, headers);
  }

  /// Retires the subject of a problem.
  @POST
  @Consumes(MediaType.APPLICATION_FORM_URLENCODED)
  public Response retire(
      MultivaluedMap<String, String> body, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    Optional<ListedProblem> retired =
        problems.retire(
            RequestScope.current(), new Fields(body).get("id"), Caller.current().name());
    if (retired.isEmpty()) {
      return render.error(
          404,
          "Status",
          "Nothing to retire",
          "This problem has ended, or has been retired already.",
          uri);
    }
    return Notice.done(
        uri,
        "banner",
        "Retired: "
            + retired.get().problem().summary()
            + "\nIts alarm will resolve. If it returns, Tocsin will watch it again.");
  }
}
