package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.responses.ShadowRulesResponse;
import tocsin.server.shadow.rules.ComparisonResult;
import tocsin.server.shadow.rules.RuleShadow;
import tocsin.server.shadow.rules.RulesQuery;
import tocsin.server.shadow.rules.RulesReport;

/// `/api/tocsin/v1/shadow/rules`: how the rules compare with those of Prometheus or vmalert.
@Path("/api/tocsin/v1/shadow/rules")
@Scoped(Scoping.REFUSED)
public final class ShadowRulesResource {
  private final RuleShadow shadow;

  public ShadowRulesResource(RuleShadow shadow) {
    this.shadow = shadow;
  }

  @GET
  public Response report(@Context UriInfo uri) {
    RulesQuery query;
    try {
      query = RulesQuery.parse(uri.getQueryParameters()::getFirst);
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
    }
    RulesReport report = shadow.report(query);
    return JsonAnswer.of(
        new ShadowRulesResponse(
            report.enabled(),
            report.verdict().label(),
            report.comparedAt().map(ShadowRulesResource::toSecond),
            report.warnings(),
            report.notes(),
            counts(report::count),
            report.causes(),
            Lists.transform(report.groups(), ShadowRulesResource::group)));
  }

  private static ShadowRulesResponse.Group group(RulesReport.Group group) {
    return new ShadowRulesResponse.Group(
        group.file(),
        group.name(),
        group.mode().label(),
        group.verdict().label(),
        Lists.transform(group.rules(), ShadowRulesResource::rule));
  }

  private static ShadowRulesResponse.Rule rule(RulesReport.Rule rule) {
    return new ShadowRulesResponse.Rule(
        rule.name(),
        rule.type(),
        rule.verdict().label(),
        toSecond(rule.since()),
        counts(rule::count),
        Lists.transform(rule.findings(), ShadowRulesResource::finding));
  }

  private static ShadowRulesResponse.Finding finding(ComparisonResult finding) {
    return new ShadowRulesResponse.Finding(
        finding.subject().label(),
        finding.labels().toMap(),
        finding.result().label(),
        finding.cause().reason().label(),
        finding.cause().detail(),
        toSecond(finding.since()),
        finding.until().map(ShadowRulesResource::toSecond));
  }

  private static Map<String, Integer> counts(Function<ComparisonResult.Result, Integer> count) {
    var counts = new LinkedHashMap<String, Integer>();
    for (ComparisonResult.Result result : ComparisonResult.Result.values()) {
      counts.put(result.label(), count.apply(result));
    }
    return counts;
  }

  private static Instant toSecond(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS);
  }
}
