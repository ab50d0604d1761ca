package tocsin.server.api.silences;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.time.Duration;
import java.util.Optional;
import tocsin.duration.DurationText;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.SilenceService;
import tocsin.server.responses.SilencePolicyResponse;
import tocsin.silence.SilencePolicy;
import tocsin.silence.SilenceSettings;

/// `/api/tocsin/v1/silence-policy`: this member's policy and notices.
@Path("/api/tocsin/v1/silence-policy")
@Scoped(Scoping.SHARED)
public final class PolicyResource {
  private final SilenceService service;

  public PolicyResource(SilenceService service) {
    this.service = service;
  }

  @GET
  public Response get() {
    SilenceSettings settings = service.settings();
    SilencePolicy policy = settings.policy();
    Duration expiring = settings.notices().expiringWithin();
    return JsonAnswer.of(
        new SilencePolicyResponse(
            policy.maxDuration().map(DurationText::format),
            policy.commentPattern().map(pattern -> pattern.value()),
            policy.rejectMatchAll(),
            settings.notices().created(),
            Optional.of(expiring).filter(Duration::isPositive).map(DurationText::format)));
  }
}
