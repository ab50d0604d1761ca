package tocsin.server.ui.actions;

import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import tocsin.config.web.Role;
import tocsin.notify.Receiver;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.TeamNarrowing;
import tocsin.twilio.TwilioCallback;

/// The `callback_url` of Twilio. Twilio's signature replaces the usual authentication.
@Path("/api/tocsin/v1/twilio")
@Scoped(Scoping.CONFINED)
@TeamNarrowing.Exempt
public final class TwilioResource {
  private static final int MAX_BODY_BYTES = 64 << 10;

  private final Supplier<List<Receiver>> receivers;
  private final TwilioCallback.Acknowledger acknowledger;

  public TwilioResource(
      Supplier<List<Receiver>> receivers, TwilioCallback.Acknowledger acknowledger) {
    this.receivers = receivers;
    this.acknowledger = acknowledger;
  }

  @POST
  @RequiresRole(Role.VIEWER)
  public Response receive(InputStream stream, @Context HttpHeaders headers)
      throws IOException, InterruptedException {
    byte[] body = stream.readNBytes(MAX_BODY_BYTES + 1);
    if (body.length > MAX_BODY_BYTES) {
      throw JsonAnswer.refused(413, "the request exceeds " + MAX_BODY_BYTES + " bytes");
    }
    String signature = Objects.toString(headers.getHeaderString("X-Twilio-Signature"), "");
    return Response.ok(
            verify(signature, new String(body, UTF_8)).apply(acknowledger),
            "text/xml; charset=utf-8")
        .build();
  }

  private TwilioCallback verify(String signature, String body) {
    List<Receiver> configured = receivers.get();
    if (!TwilioCallback.isConfigured(configured)) {
      throw JsonAnswer.refused(404, "no Twilio integration has a callback_url");
    }
    try {
      return TwilioCallback.verify(configured, signature, body)
          .orElseThrow(() ->
              JsonAnswer.refused(401, "X-Twilio-Signature matches no auth_token and callback_url"));
    } catch (IllegalArgumentException _) {
      throw JsonAnswer.refused(400, "expected a form");
    }
  }
}
