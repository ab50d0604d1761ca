package tocsin.discord;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.Cut;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.LinkRule;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.layout.Layout;
import tocsin.layout.Message;
import tocsin.layout.MessageProvider;
import tocsin.layout.Preview;
import tocsin.layout.Room;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

/// Posts one embed to a Discord webhook.
record Discord(
    HttpSender sender,
    Secret url,
    MessageField title,
    MessageField message,
    String content,
    String username,
    String avatarUrl,
    Optional<Layout> layout)
    implements MessageProvider {
  private static final int TITLE_RUNES = 256;
  private static final TextLimit MESSAGE = new TextLimit(4096, Unit.CHARACTERS);
  private static final TextLimit CONTENT = new TextLimit(2000, Unit.CHARACTERS);
  private static final int USERNAME_RUNES = 80;
  private static final LinkRule AVATAR = LinkRule.of("(?i)https?://.+", "an absolute HTTP URL");
  private static final Pattern FROM_VERSION_8 = Pattern.compile("/v([89]|\\d{2,})/");
  private static final int RED = 0x992D22;
  private static final int GREEN = 0x2ECC71;

  /// @param preview what a reader sees of the embed; a send does not need it
  private record Embed(String title, String description, int color, Supplier<Preview> preview) {}

  private Embed embed(SendRequest request, Renderer render) throws InterruptedException {
    if (layout.isPresent()) {
      return embed(layout.get(), request, render);
    }
    String description = render.fit(render.text(message), MESSAGE);
    String heading = Cut.toRunes(render.title(title, description), TITLE_RUNES);
    int color = request.notification().isFiring() ? RED : GREEN;
    return new Embed(heading, description, color, () -> Preview.of(heading, description));
  }

  private Embed embed(Layout builtIn, SendRequest request, Renderer render)
      throws InterruptedException {
    String own =
        builtIn.isReplaced(Layout.Part.ALERTS) ? render.fit(render.text(message), MESSAGE) : "";
    Room room = Room.ofChat(each -> DiscordFormat.DESCRIPTION.allows(description(own, each)));
    Message drawn = builtIn.around(own, request, room);
    String heading = builtIn.title(drawn, title, render, DiscordFormat.INSTANCE::escape);
    return new Embed(
        Cut.toRunes(drawn.tone().mark(heading), TITLE_RUNES),
        // A user's text may leave no room even for the shortest link.
        room.fits().test(drawn) ? description(own, drawn) : own,
        drawn.tone().rgb(),
        () -> {
          String visible = builtIn.title(drawn, title, render, Markup.PLAIN);
          return Preview.of(drawn.tone().mark(visible), own, drawn);
        });
  }

  private static String description(String own, Message drawn) {
    return (own.strip() + "\n\n" + DiscordFormat.INSTANCE.body(drawn)).strip();
  }

  private static Renderer escaping(Renderer plain) {
    return plain.escaping(Markup.CHAT, "discord.default.message", "__subject");
  }

  @Override
  public Preview preview(SendRequest request, Renderer plain) throws InterruptedException {
    return embed(request, escaping(plain)).preview().get().after(plain.text(content));
  }

  @Override
  public SendResult send(SendRequest request, Renderer plain)
      throws IOException, InterruptedException {
    Renderer render = escaping(plain);
    Embed drawn = embed(request, render);
    var embed =
        new JsonObject()
            .with("title", drawn.title())
            .with("description", drawn.description())
            .with("color", drawn.color());
    byte[] body =
        new JsonObject()
            .with("content", render.fit(render.text(content), CONTENT, Markup.CHAT))
            .with("embeds", List.of(embed.map()))
            .some("username", Cut.toRunes(username.strip(), USERNAME_RUNES))
            .some("avatar_url", AVATAR.apply("avatar_url", avatarUrl, render))
            .bytes();
    // Without this parameter, Discord reports success before it has saved the message.
    URI webhook = Urls.withDefault(Urls.of(url), "wait", "true");
    HttpResponse response = sender.send(Request.json(webhook, body, Duration.ZERO));
    return SendResults.judge(
        isInMilliseconds(webhook, response)
            ? response.withRetryAfter(response.retryAfter().dividedBy(1000))
            : response);
  }

  /// Before version 8, which an address without a version gets, Discord's own `Retry-After` is in
  /// milliseconds. The block of an IP address has no `retry_after`, and is always in seconds.
  private static boolean isInMilliseconds(URI webhook, HttpResponse response) {
    return response.retryAfter().isPositive()
        && !FROM_VERSION_8.matcher(String.valueOf(webhook.getRawPath())).find()
        && Json.object(response.body()).containsKey("retry_after");
  }
}
