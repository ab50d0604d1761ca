package tocsin.webex;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.integration.JsonObject;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.WordingException;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

/// Posts a Markdown message to a Webex room.
record Webex(HttpSender sender, URI url, String roomId, MessageField message)
    implements Previewable {
  private static final TextLimit MESSAGE = new TextLimit(7439, Unit.BYTES);

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    return Preview.of("", render.fit(render.required(message), MESSAGE));
  }

  @Override
  public SendResult send(SendRequest request, Renderer plain)
      throws WordingException, IOException, InterruptedException {
    Renderer render = plain.escaping(Markup.CHAT, "webex.default.message", "__subject");
    byte[] body =
        new JsonObject()
            .with("markdown", render.fit(render.required(message), MESSAGE))
            .some("roomId", render.exact(roomId).strip())
            .bytes();
    return SendResults.judge(sender.send(Request.json(url, body, Duration.ZERO)));
  }
}
