package tocsin.server.api.silences;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;

import tocsin.duration.DurationText;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.silence.SilencePolicy;
import tocsin.silence.SilenceSettings;

import java.time.Duration;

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
        return JsonAnswer.of(json -> {
            json.writeStartObject();
            if (policy.maxDuration().isPresent()) {
                json.writeStringField(
                        "maxDuration", DurationText.format(policy.maxDuration().get()));
            }
            if (policy.commentPattern().isPresent()) {
                json.writeStringField("commentPattern", policy.commentPattern().get().value());
            }
            json.writeBooleanField("rejectMatchAll", policy.rejectMatchAll());
            json.writeBooleanField("notifyCreated", settings.notices().created());
            if (expiring.isPositive()) {
                json.writeStringField("notifyExpiringWithin", DurationText.format(expiring));
            }
            json.writeEndObject();
        });
    }
}
