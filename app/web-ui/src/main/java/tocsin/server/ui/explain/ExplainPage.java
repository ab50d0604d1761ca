package tocsin.server.ui.explain;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tocsin.labels.Matcher;
import tocsin.server.explain.ExplainReport;
import tocsin.server.explain.ExplainService;
import tocsin.server.explain.Parameters;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.Explanations;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// Explains rules and alerts by name or matchers, now or at a past time.
@Path("/explain")
@Scoped(Scoping.CONFINED)
public final class ExplainPage {
  private final Explanations explanations;
  private final Function<String, List<Matcher>> matchers;
  private final Rendering render;

  public ExplainPage(
      Explanations explanations, Function<String, List<Matcher>> matchers, Rendering render) {
    this.explanations = explanations;
    this.matchers = matchers;
    this.render = render;
  }

  record Model(Map<String, String> form, String problem, Optional<ReportView> answer) {}

  @GET
  public Response page(@Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    var parameters = new Parameters(uri.getQueryParameters(), matchers, explanations.now());
    Optional<ReportView> answer = Optional.empty();
    String problem = "";
    try {
      if (!parameters.matchers().isEmpty() || !parameters.text("receiver").isEmpty()) {
        ExplainService service = explanations.service(RequestScope.current());
        ExplainReport report = service.explain(parameters);
        answer =
            Optional.of(ReportView.of(report, report.verdict(), report::tells, service.source()));
      }
    } catch (IllegalArgumentException e) {
      problem = String.valueOf(e.getMessage());
    }
    return render.answer(
        problem.isEmpty() ? 200 : 400,
        Page.still(
            "explain",
            AlertExplanationPage.TITLE,
            "Explain",
            new Model(parameters.asTyped(), problem, answer)),
        uri,
        headers);
  }
}
