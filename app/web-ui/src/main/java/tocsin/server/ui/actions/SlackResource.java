package tocsin.server.ui.actions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.variables.Variables;
import tocsin.config.web.Role;
import tocsin.http.Secret;
import tocsin.incident.Acknowledgements;
import tocsin.labels.Scope;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.ui.page.TeamNarrowing;
import tocsin.slack.SlackButtons;
import tocsin.slack.SlackClick;
import tocsin.slack.SlackResponder;
import tocsin.slack.SlackSignature;

/// The request URL of a Slack app. Slack's signature replaces the usual authentication.
@Path("/api/tocsin/v1/slack/actions")
@Scoped(Scoping.CONFINED)
@TeamNarrowing.Exempt
public final class SlackResource {
  private static final Logger LOG = LoggerFactory.getLogger(SlackResource.class);
  private static final int MAX_BODY_BYTES = 4 << 20;
  private static final int MAX_PENDING = 100;

  /// Slack waits three seconds. A slower change continues after the response.
  private static final Duration MAX_WAIT = Duration.ofSeconds(2);

  private final Supplier<List<Receiver>> receivers;
  private final Supplier<Map<String, Optional<Scope>>> receiverScopes;
  private final MessageActions actions;
  private final boolean shadow;
  private final Semaphore pending = new Semaphore(MAX_PENDING);
  private final Counter requests;
  private final Counter failedResponses;

  /// @param receiverScopes what the buttons of each receiver may act on. A team knows its signing
  ///   secret, so it can send any click for its own receivers
  /// @param shadow whether the member is in shadow mode, in which it must send nothing
  public SlackResource(
      Supplier<List<Receiver>> receivers,
      Supplier<Map<String, Optional<Scope>>> receiverScopes,
      MessageActions actions,
      boolean shadow,
      PrometheusRegistry registry) {
    this.receivers = receivers;
    this.receiverScopes = receiverScopes;
    this.actions = actions;
    this.shadow = shadow;
    requests =
        Counter.builder()
            .name("tocsin_slack_actions_total")
            .help("Requests to the endpoint for Slack buttons.")
            .labelNames("result")
            .register(registry);
    failedResponses =
        Counter.builder()
            .name("tocsin_slack_action_responses_failed_total")
            .help("Button clicks whose result could not be shown in Slack.")
            .register(registry);
    Stream.of("applied", "rejected", "failed", "unauthorized", "invalid", "unavailable")
        .forEach(requests::initLabelValues);
  }

  /// Sends the result of a click to Slack.
  private interface Feedback {
    SendResult send() throws InterruptedException;
  }

  @POST
  @RequiresRole(Role.VIEWER)
  public Response receive(InputStream stream, @Context HttpHeaders headers)
      throws IOException, InterruptedException {
    Map<String, SlackButtons> configured = SlackButtons.of(receivers.get());
    if (configured.isEmpty()) {
      throw refuse(404, "invalid", "no Slack integration has buttons");
    }
    var signature =
        new SlackSignature(
            Objects.toString(headers.getHeaderString("X-Slack-Request-Timestamp"), ""),
            Objects.toString(headers.getHeaderString("X-Slack-Signature"), ""));
    if (!signature.isFresh(actions.services().alerts().now())) {
      throw refuse(
          401,
          "unauthorized",
          "X-Slack-Request-Timestamp is missing, or over five minutes from this clock");
    }
    byte[] body = stream.readNBytes(MAX_BODY_BYTES + 1);
    if (body.length > MAX_BODY_BYTES) {
      throw refuse(413, "invalid", "the request exceeds " + MAX_BODY_BYTES + " bytes");
    }
    Map<String, SlackButtons> signers = signers(configured, signature, body);
    Optional<SlackClick> click = parse(body);
    if (click.isPresent()) {
      start(click.get(), signers);
    }
    return Response.ok().build();
  }

  /// The integrations whose secret signed the request; at least one.
  private Map<String, SlackButtons> signers(
      Map<String, SlackButtons> configured, SlackSignature signature, byte[] body) {
    var verdicts = new HashMap<Secret, Boolean>();
    var signers = new TreeMap<>(configured);
    signers
        .values()
        .removeIf(buttons ->
            !verdicts.computeIfAbsent(
                buttons.signingSecret(), secret -> verify(signature, secret, body)));
    if (signers.isEmpty()) {
      throw refuse(401, "unauthorized", "X-Slack-Signature matches no signing secret");
    }
    return signers;
  }

  private static boolean verify(SlackSignature signature, Secret secret, byte[] body) {
    try {
      if (Variables.isPlaceholder(secret.reveal())) {
        throw new IOException(Variables.ADMITS_NOBODY.text());
      }
      return signature.matches(secret, body);
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("err", e.getMessage()).log("Cannot read a Slack signing secret");
      return false;
    }
  }

  private Optional<SlackClick> parse(byte[] body) {
    try {
      return SlackClick.parse(new String(body, UTF_8));
    } catch (IllegalArgumentException e) {
      throw refuse(400, "invalid", String.valueOf(e.getMessage()));
    }
  }

  /// Waits briefly for the change, but never for Slack.
  private void start(SlackClick click, Map<String, SlackButtons> signers)
      throws InterruptedException {
    if (shadow) {
      throw refuse(503, "unavailable", "Slack buttons are disabled in shadow mode");
    }
    if (!pending.tryAcquire()) {
      throw refuse(503, "unavailable", "too many Slack actions are in progress");
    }
    var applied = new CountDownLatch(1);
    Thread.ofVirtual()
        .name("slack-action")
        .start(() -> {
          try {
            Feedback feedback = decide(click, signers);
            applied.countDown();
            report(feedback.send());
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
          } finally {
            pending.release();
          }
        });
    var _ = applied.await(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS);
  }

  private Feedback decide(SlackClick click, Map<String, SlackButtons> signers)
      throws InterruptedException {
    SlackResponder responder =
        signers.getOrDefault(click.blockId(), signers.values().iterator().next()).responder();
    try {
      MessageActions.Result result = apply(click, signers.get(click.blockId()));
      requests.labelValues("applied").inc();
      return () -> responder.confirm(click, result.summary(), result.until(), Thread::sleep);
    } catch (MessageActions.RejectedException e) {
      requests.labelValues("rejected").inc();
      return () -> responder.reject(click, String.valueOf(e.getMessage()), Thread::sleep);
    } catch (RuntimeException e) {
      requests.labelValues("failed").inc();
      LOG.atError().addKeyValue("err", e).log("Slack action failed");
      return () ->
          responder.reject(click, "Tocsin could not store the change. Try again.", Thread::sleep);
    }
  }

  private MessageActions.Result apply(SlackClick click, @Nullable SlackButtons buttons)
      throws MessageActions.RejectedException, InterruptedException {
    Map<String, Optional<Scope>> scopes = receiverScopes.get();
    String receiver =
        receivers.get().stream()
            .filter(each -> SlackButtons.of(List.of(each)).containsKey(click.blockId()))
            .map(Receiver::name)
            .findFirst()
            .orElse("");
    if (buttons == null || !scopes.containsKey(receiver) || buttons.action(click).isEmpty()) {
      throw new MessageActions.RejectedException("This button is no longer configured.");
    }
    if (!buttons.allows(click)) {
      throw new MessageActions.RejectedException("You are not in this receiver's allowed_users.");
    }
    Function<Duration, MessageActions.Request> request =
        duration ->
            new MessageActions.Request(click.alerts(), click.author(), buttons.comment(), duration);
    MessageActions confined = actions.within(Objects.requireNonNull(scopes.get(receiver)));
    return switch (buttons.action(click).orElseThrow()) {
      case SlackButtons.Action.Acknowledge() ->
          confined.acknowledge(request.apply(Acknowledgements.STANDARD));
      case SlackButtons.Action.Silence(Duration duration) ->
          confined.silence(request.apply(duration));
    };
  }

  private void report(SendResult response) {
    switch (response) {
      case SendResult.Delivered _ -> {}
      case SendResult.Retryable later -> reportFailure(later.cause());
      case SendResult.Refused refused -> reportFailure(refused.cause());
    }
  }

  private void reportFailure(String cause) {
    failedResponses.inc();
    LOG.atWarn().addKeyValue("err", cause).log("Cannot show the result of a click in Slack");
  }

  private WebApplicationException refuse(int status, String result, String reason) {
    requests.labelValues(result).inc();
    return JsonAnswer.refused(status, reason);
  }
}
