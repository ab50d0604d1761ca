package tocsin.wechat;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;

/// Sends a WeChat Work message, caching the access token for two hours.
final class WeChat implements Previewable {
  private static final Duration TOKEN_LIFE = Duration.ofHours(2);
  private static final TextLimit MESSAGE = new TextLimit(2_048, Unit.BYTES);
  private static final Set<Long> INVALID_TOKEN = Set.of(40_001L, 40_014L, 42_001L);
  private static final Map<Long, FailureReason> TEMPORARY =
      Map.of(
          -1L,
          FailureReason.SERVER_ERROR,
          45_009L,
          FailureReason.RATE_LIMITED,
          45_033L,
          FailureReason.RATE_LIMITED);
  private static final SendResult NO_JSON =
      SendResults.unreadable("the response is not valid JSON");

  private final HttpSender sender;
  private final URI api;
  private final Secret secret;
  private final MessageTemplates texts;
  private final InstantSource clock;
  private final AtomicReference<@Nullable Token> token = new AtomicReference<>();

  /// An access token and the time to refresh it.
  private record Token(String text, Instant until) {}

  /// The templates of the recipients and the message.
  ///
  /// @param type `text` or `markdown`
  record MessageTemplates(
      String corpId,
      MessageField message,
      String type,
      String toUser,
      String toParty,
      String toTag,
      String agentId) {}

  WeChat(HttpSender sender, URI api, Secret secret, MessageTemplates texts, InstantSource clock) {
    this.sender = sender;
    this.api = api;
    this.secret = secret;
    this.texts = texts;
    this.clock = clock;
  }

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    return Preview.of("", render.fit(render.required(texts.message()), MESSAGE));
  }

  @Override
  public SendResult send(SendRequest request, Renderer plain)
      throws WordingException, IOException, InterruptedException {
    Renderer render = plain.escaping(Markup.CHAT, "__tocsin_message", "__subject");
    Token cached = token.get();
    String corp = render.exact(texts.corpId()).strip();
    if (cached == null || !clock.instant().isBefore(cached.until())) {
      HttpResponse response = fetchToken(corp, render.exact(secret.reveal()).strip());
      if (!response.isSuccess()) {
        return SendResults.judge(response);
      }
      Map<String, Object> reply = Json.object(response.text());
      if (reply.isEmpty()) {
        return NO_JSON;
      }
      String text = Json.text(reply, "access_token");
      if (text.isEmpty()) {
        return temporaryFailure(reply)
            .orElseGet(() ->
                new Refused(FailureReason.AUTH_ERROR, "invalid APISecret for CorpID: " + corp));
      }
      cached = new Token(text, clock.instant().plus(TOKEN_LIFE));
      token.set(cached);
    }
    URI url = Urls.below(api, "message/send?access_token=" + Urls.encoded(cached.text()));
    return classify(sender.send(Request.json(url, body(render), Duration.ZERO)), render);
  }

  private HttpResponse fetchToken(String corp, String key)
      throws IOException, InterruptedException {
    Map<String, String> query = new LinkedHashMap<>();
    query.put("corpid", corp);
    query.put("corpsecret", key);
    return sender.send(
        new Request(
            "GET",
            Urls.below(api, "gettoken?" + Urls.form(query)),
            new byte[0],
            Map.of(),
            Duration.ZERO));
  }

  private byte[] body(Renderer render) throws WordingException {
    String message = render.fit(render.required(texts.message()), MESSAGE);
    boolean markdown = texts.type().equals("markdown");
    return new JsonObject()
        .with("text", Map.of("content", markdown ? "" : message))
        .some("touser", render.exact(texts.toUser()).strip())
        .some("toparty", render.exact(texts.toParty()).strip())
        .some("totag", render.exact(texts.toTag()).strip())
        .some("agentid", render.exact(texts.agentId()).strip())
        .with("safe", "0")
        .with("msgtype", texts.type())
        .with("markdown", Map.of("content", markdown ? message : ""))
        .bytes();
  }

  private SendResult classify(HttpResponse response, Renderer render) throws IOException {
    if (!response.isSuccess()) {
      return SendResults.judge(response);
    }
    Map<String, Object> reply = Json.object(response.text());
    if (!(reply.getOrDefault("errcode", 0L) instanceof Long code) || reply.isEmpty()) {
      return NO_JSON;
    }
    String message = Json.text(reply, "errmsg");
    if (code == 0) {
      for (String field : List.of("invaliduser", "invalidparty", "invalidtag")) {
        String rejected = Json.text(reply, field);
        if (!rejected.isEmpty()) {
          render.report(Cause.REJECTED_RECIPIENT, field + ": " + rejected);
        }
      }
      return new Delivered(Map.of(), "ok");
    }
    if (INVALID_TOKEN.contains(code)) {
      token.set(null);
      return new Retryable(Duration.ZERO, FailureReason.AUTH_ERROR, message);
    }
    return temporaryFailure(reply)
        .orElseGet(() -> new Refused(FailureReason.CLIENT_ERROR, message));
  }

  private static Optional<SendResult> temporaryFailure(Map<String, Object> reply) {
    FailureReason reason = reply.get("errcode") instanceof Long code ? TEMPORARY.get(code) : null;
    return reason == null
        ? Optional.empty()
        : Optional.of(new Retryable(Duration.ZERO, reason, Json.text(reply, "errmsg")));
  }
}
