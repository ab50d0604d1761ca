package tocsin.server.api.tocsin;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Optional;
import java.util.function.Function;
import tocsin.labels.Fingerprint;
import tocsin.labels.Matcher;
import tocsin.server.explain.ExplainReport;
import tocsin.server.explain.ExplainService;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.Explanations;

/// Explains why alerts were or were not notified.
@Path("/api/tocsin/v1/explain")
@Scoped(Scoping.CONFINED)
public final class ExplainResource {
  private final Explanations explanations;
  private final QueryParsing requests;

  public ExplainResource(Explanations explanations, Function<String, Matcher> matchers) {
    this.explanations = explanations;
    this.requests = new QueryParsing(matchers, explanations::now);
  }

  /// Explains one alert by `fingerprint`, or rules and alerts by `filter` or `receiver`, now or
  /// `at` a past time.
  @GET
  public Response explain(@Context UriInfo uri) throws InterruptedException {
    return requests.handle(
        uri,
        parameters -> {
          Optional<Fingerprint> one = parameters.fingerprint();
          boolean byReceiver = !parameters.text("receiver").isEmpty();
          if (one.isEmpty() && parameters.matchers().isEmpty() && !byReceiver) {
            throw new IllegalArgumentException("expected a fingerprint or a filter, or a receiver");
          }
          if (one.isPresent() && byReceiver) {
            throw new IllegalArgumentException(
                "receiver: cannot be combined with a fingerprint; use a filter");
          }
          ExplainService service = explanations.service(RequestScope.current());
          ExplainReport report =
              one.isPresent()
                  ? service.explain(one.get(), parameters.time("at"))
                  : service.explain(parameters);
          if (report.isEmpty()) {
            return JsonAnswer.of(404, ExplainResponses.notFound(report));
          }
          var responses = new ExplainResponses(service.source().history()::host);
          return JsonAnswer.of(one.isPresent() ? responses.first(report) : responses.all(report));
        });
  }
}
