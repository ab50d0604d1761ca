package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.Role;
import tocsin.integration.WordingException;
import tocsin.labels.Labels;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.PreviewService;
import tocsin.server.member.services.ReceiverHealth.Line;
import tocsin.server.member.services.ReceiverService;
import tocsin.server.member.services.ReceiverService.Tested;
import tocsin.server.responses.IntegrationResponse;
import tocsin.server.responses.ReceiverTestResponse;
import tocsin.server.responses.StepsResponse;
import tocsin.server.responses.TemplateDataResponse;
import tocsin.template.TemplateData.AlertFacts;
import tocsin.template.TemplateData.Facts;

/// Receiver health, test notifications and template previews.
@Path("/api/tocsin/v1")
@Scoped(Scoping.CONFINED)
public final class ReceiversResource {
  private final ReceiverService receivers;
  private final PreviewService previews;

  public ReceiversResource(ReceiverService receivers, PreviewService previews) {
    this.receivers = receivers;
    this.previews = previews;
  }

  /// Every integration of every receiver.
  @GET
  @Path("receivers")
  public Response list() throws InterruptedException {
    return JsonAnswer.of(
        Lists.transform(receivers.health(RequestScope.current()), ReceiversResource::health));
  }

  private static IntegrationResponse health(Line line) {
    return new IntegrationResponse(
        line.place().receiver(),
        line.place().integration(),
        line.place().index(),
        line.sendResolved(),
        line.health().lastSuccess(),
        line.health()
            .lastFailure()
            .map(last -> new IntegrationResponse.Failure(last.at(), last.reason(), last.cause())),
        line.health().attempts(),
        line.health().failures(),
        line.health().latency().toNanos() / 1e9,
        line.queued(),
        line.pending(),
        line.dead(),
        line.oldest().toNanos() / 1e9,
        line.pausedUntil(),
        Lists.transform(
            line.degradations(),
            each ->
                new IntegrationResponse.Degradation(
                    each.at(), each.cause().label(), each.detail())));
  }

  /// Whom one receiver, or each, would notify of a new alert.
  @GET
  @Path("receivers/steps")
  public Response steps(
      @QueryParam("name") @Nullable String name,
      @QueryParam("at") @DefaultValue("") String time,
      @QueryParam("label") List<String> labels) {
    Instant at = SchedulesResource.time("at", time).orElseGet(receivers::now);
    List<String> names = receivers.names(RequestScope.current());
    if (name != null && !names.contains(name)) {
      throw JsonAnswer.refused(404, "there is no receiver \"" + name + "\"");
    }
    Labels alert;
    try {
      alert = ReceiverSteps.labels(labels);
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, "label: " + e.getMessage());
    }
    var all = new ArrayList<StepsResponse>();
    for (String each : name == null ? names : List.of(name)) {
      all.add(
          new StepsResponse(
              each,
              receivers.reach().discards(each),
              ReceiverSteps.of(receivers, each, alert, at)));
    }
    return JsonAnswer.of(all);
  }

  /// Tests a receiver whose name does not fit in a path. The Prometheus Operator uses slashes.
  @POST
  @Path("receivers/test")
  public Response testNamed(@QueryParam("name") @Nullable String name) throws InterruptedException {
    if (name == null) {
      throw JsonAnswer.refused(400, "name: expected the name of a receiver");
    }
    return test(name);
  }

  /// Sends a test notification to each integration of a receiver, and returns the results.
  @POST
  @Path("receivers/{name}/test")
  public Response test(@PathParam("name") String name) throws InterruptedException {
    List<Tested> tested =
        receivers
            .test(RequestScope.current(), name)
            .orElseThrow(() -> JsonAnswer.refused(404, "there is no receiver \"" + name + "\""));
    return JsonAnswer.of(Lists.transform(tested, ReceiversResource::result));
  }

  private static ReceiverTestResponse result(Tested tested) {
    return switch (tested.delivery()) {
      case Delivered delivered -> result(tested, "delivered", Optional.empty(), delivered.reply());
      case Retryable(_, var reason, String cause, _) ->
          result(tested, "failed", Optional.of(reason.label()), cause);
      case Refused(var reason, String cause) ->
          result(tested, "refused", Optional.of(reason.label()), cause);
    };
  }

  private static ReceiverTestResponse result(
      Tested tested, String outcome, Optional<String> reason, String detail) {
    return new ReceiverTestResponse(
        tested.place().integration(),
        tested.place().index(),
        outcome,
        reason,
        detail,
        tested.took().toNanos() / 1e9);
  }

  /// The template data of a current or past group, in Alertmanager's format.
  @GET
  @Path("template/data")
  @RequiresRole(Role.EDITOR)
  public Response data(@QueryParam("group") @Nullable String group) throws InterruptedException {
    if (group == null || group.isEmpty()) {
      throw JsonAnswer.refused(400, "group: expected a group's key");
    }
    Facts facts = previews.facts(RequestScope.current(), group).orElseThrow(() -> unknown(group));
    return JsonAnswer.of(
        new TemplateDataResponse(
            facts.receiver(),
            facts.status(),
            Lists.transform(facts.alerts(), ReceiversResource::alert),
            facts.reason(),
            facts.groupLabels().toMap(),
            facts.commonLabels().toMap(),
            facts.commonAnnotations().toMap(),
            facts.routeLabels().toMap(),
            facts.externalUrl(),
            facts.groupKey()));
  }

  private static TemplateDataResponse.Alert alert(AlertFacts alert) {
    return new TemplateDataResponse.Alert(
        alert.status(),
        alert.labels().toMap(),
        alert.annotations().toMap(),
        alert.startsAt().toOffsetDateTime().toString(),
        alert.endsAt().map(end -> end.toOffsetDateTime().toString()).orElse("0001-01-01T00:00:00Z"),
        alert.generatorUrl(),
        alert.fingerprint());
  }

  /// Renders the template in the request body for a group.
  @POST
  @Path("template/render")
  @Consumes(MediaType.WILDCARD)
  public Response render(
      @QueryParam("group") @Nullable String group,
      @QueryParam("type") @Nullable String type,
      String template)
      throws InterruptedException {
    if (group == null || group.isEmpty()) {
      throw JsonAnswer.refused(400, "group: expected a group's key");
    }
    if (type != null && !type.equals("text") && !type.equals("html")) {
      throw JsonAnswer.refused(400, "type: expected text or html, got \"" + type + "\"");
    }
    try {
      String text =
          previews
              .render(RequestScope.current(), group, template, "html".equals(type))
              .orElseThrow(() -> unknown(group));
      return Response.ok(text, "text/plain; charset=utf-8").build();
    } catch (WordingException e) {
      throw JsonAnswer.refused(422, String.valueOf(e.getMessage()));
    }
  }

  private static WebApplicationException unknown(String group) {
    return JsonAnswer.refused(404, "unknown group \"" + group + "\"");
  }
}
