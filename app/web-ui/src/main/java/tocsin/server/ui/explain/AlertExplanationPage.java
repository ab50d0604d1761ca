package tocsin.server.ui.explain;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Optional;
import tocsin.labels.Fingerprint;
import tocsin.server.explain.AlertReport;
import tocsin.server.explain.ExplainReport;
import tocsin.server.explain.ExplainService;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.Explanations;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.Rendering.Page;

/// Explains one alert. The alert's own page embeds the live part.
@Path("/alerts/{fingerprint}/why")
@Scoped(Scoping.CONFINED)
public final class AlertExplanationPage {
  static final String TITLE = "Why was I (not) paged?";

  private final Explanations explanations;
  private final Rendering render;

  public AlertExplanationPage(Explanations explanations, Rendering render) {
    this.explanations = explanations;
    this.render = render;
  }

  @GET
  public Response page(
      @PathParam("fingerprint") String text, @Context UriInfo uri, @Context HttpHeaders headers)
      throws InterruptedException {
    if (!text.matches("[0-9a-fA-F]{16}")) {
      return render.error(
          404, "Alerts", "No such alert", "A fingerprint has 16 hexadecimal digits.", uri);
    }
    ExplainService service = explanations.service(RequestScope.current());
    ExplainReport report = service.explain(Fingerprint.parse(text), Optional.empty());
    String verdict = report.isEmpty() ? report.verdict() : headline(report);
    var page =
        new Page(
            "why",
            TITLE,
            "Alerts",
            report.isEmpty() ? 0 : 5,
            ReportView.of(report, verdict, _ -> true, service.source()));
    return report.isEmpty()
        ? render.answer(404, page, uri, headers)
        : render.answer(page, uri, headers);
  }

  /// Keeps what the alert's rule adds to its verdict.
  private static String headline(ExplainReport report) {
    AlertReport alert = report.alerts().getFirst();
    String verdict = report.verdictOf(alert);
    return verdict.equals(alert.verdict()) ? alert.headline() : verdict;
  }
}
