package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.function.Function;
import tocsin.labels.Matcher;
import tocsin.server.explain.NoiseAnalysis;
import tocsin.server.explain.NoiseReport;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.Explanations;
import tocsin.server.responses.NoiseResponse;

/// The noise report as JSON.
@Path("/api/tocsin/v1/noise")
@Scoped(Scoping.CONFINED)
public final class NoiseResource {
  private final Explanations explanations;
  private final QueryParsing requests;

  public NoiseResource(Explanations explanations, Function<String, Matcher> matchers) {
    this.explanations = explanations;
    this.requests = new QueryParsing(matchers, explanations::now);
  }

  /// The report for `since`, `until`, `night` and `timeZone`.
  @GET
  public Response report(@Context UriInfo uri) throws InterruptedException {
    return requests.handle(
        uri,
        parameters ->
            JsonAnswer.of(
                response(
                    NoiseAnalysis.report(
                        explanations.source(RequestScope.current()), parameters))));
  }

  private static NoiseResponse response(NoiseReport report) {
    return new NoiseResponse(
        report.summary(),
        report.since(),
        report.until(),
        report.night().toString(),
        report.warnings().isEmpty(),
        report.warnings(),
        report.total().notifications(),
        report.total().atNight(),
        report.unacknowledged(),
        report.timeToAcknowledge().map(NoiseResource::timing),
        report.timeToResolve().map(NoiseResource::timing),
        Lists.transform(report.rules(), NoiseResource::rule),
        report.receivers(),
        report.people(),
        report.days(),
        report.hours(),
        Lists.transform(report.flapping(), NoiseResource::flapping));
  }

  private static NoiseResponse.Rule rule(NoiseReport.Rule rule) {
    return new NoiseResponse.Rule(
        rule.count().name(),
        rule.count().notifications(),
        rule.count().atNight(),
        rule.fired(),
        rule.flaps(),
        rule.timeToAcknowledge().map(NoiseResource::timing),
        rule.timeToResolve().map(NoiseResource::timing),
        rule.receivers(),
        "/" + rule.replay());
  }

  private static NoiseResponse.Flapping flapping(NoiseReport.Flapping alert) {
    return new NoiseResponse.Flapping(
        alert.labels().fingerprint().toString(), alert.labels().toMap(), alert.flaps());
  }

  private static NoiseResponse.Timing timing(NoiseReport.Timing timing) {
    return new NoiseResponse.Timing(
        timing.count(), timing.median().toSeconds(), timing.p90().toSeconds());
  }
}
