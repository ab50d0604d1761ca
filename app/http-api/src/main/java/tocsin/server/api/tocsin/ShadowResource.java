package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.responses.ShadowResponse;
import tocsin.server.shadow.GroupNotification;
import tocsin.server.shadow.Observation;
import tocsin.server.shadow.ReportQuery;
import tocsin.server.shadow.ShadowMode;
import tocsin.server.shadow.ShadowReport;

/// `/api/tocsin/v1/shadow`: the report, and the webhook for Alertmanager's copies.
@Path("/api/tocsin/v1/shadow")
@Scoped(Scoping.REFUSED)
public final class ShadowResource {
  private final Optional<ShadowMode> shadow;

  public ShadowResource(Optional<ShadowMode> shadow) {
    this.shadow = shadow;
  }

  /// Outside shadow mode a copy is discarded without an error, because the webhook may remain in
  /// `alertmanager.yml` after the switch.
  @POST
  @Path("webhook")
  public Response receive(String body) {
    GroupNotification copy;
    try {
      copy = GroupNotification.fromWebhook(body);
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, "not an Alertmanager webhook payload: " + e.getMessage());
    }
    shadow.ifPresent(mode -> mode.receive(copy));
    return Response.noContent().build();
  }

  @GET
  public Response report(@Context UriInfo uri) {
    ReportQuery query;
    try {
      query = ReportQuery.parse(uri.getQueryParameters()::getFirst);
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
    }
    ShadowReport report =
        shadow
            .map(mode -> mode.report(query))
            .orElseGet(() -> new ShadowReport(List.of(), List.of()));
    var counts = new LinkedHashMap<String, Integer>();
    for (ShadowReport.Result result : ShadowReport.Result.values()) {
      counts.put(result.label(), report.count(result));
    }
    return JsonAnswer.of(
        new ShadowResponse(
            shadow.isPresent(),
            report.warnings(),
            counts,
            Lists.transform(query.select(report), ShadowResource::notification)));
  }

  private static ShadowResponse.Notification notification(ShadowReport.Row row) {
    Observation sent = row.notification();
    return new ShadowResponse.Notification(
        row.result().label(),
        sent.at().truncatedTo(ChronoUnit.SECONDS),
        sent.receiver(),
        sent.groupKey(),
        sent.firing(),
        sent.resolved(),
        sent.example(),
        row.delay().map(delay -> delay.toMillis() / 1e3),
        row.reason());
  }
}
