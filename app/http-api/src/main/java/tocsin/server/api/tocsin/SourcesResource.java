package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.function.Supplier;
import tocsin.config.settings.SourceProblem;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.responses.SourcesResponse;
import tocsin.server.sources.SourceReport;

/// `/api/tocsin/v1/sources`: the senders of samples. A team has those whose labels are in its
/// scope.
@Path("/api/tocsin/v1/sources")
@Scoped(Scoping.CONFINED)
public final class SourcesResource {
  private final Supplier<SourceReport> sources;

  public SourcesResource(Supplier<SourceReport> sources) {
    this.sources = sources;
  }

  @GET
  public Response list() {
    SourceReport report = sources.get().within(RequestScope.current());
    return JsonAnswer.of(
        new SourcesResponse(
            Lists.transform(report.sources(), SourcesResource::source),
            Lists.transform(report.problems(), SourcesResource::problem)));
  }

  private static SourcesResponse.Source source(SourceReport.Source source) {
    return new SourcesResponse.Source(
        source.name(),
        source.labels().toMap(),
        source.state().label(),
        source.lastSample(),
        source.delay().map(delay -> delay.toMillis() / 1e3),
        source.series(),
        source.files());
  }

  private static SourcesResponse.Problem problem(SourceProblem problem) {
    return new SourcesResponse.Problem(
        problem.kind().label(), problem.example().toMap(), problem.text());
  }
}
