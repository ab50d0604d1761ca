package tocsin.sns;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.alert.PhoneNumbers;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.Network;
import tocsin.integration.Cut;
import tocsin.integration.GroupHash;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.Settings;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Retryable;

/// Publishes to a topic, a phone or an endpoint of Amazon SNS.
final class Sns implements Previewable {
  private static final int MAX_BYTES = 256 * 1024;
  private static final int MAX_PHONE_BYTES = 1600;
  private static final int SUBJECT_RUNES = 99;

  /// Error codes that AWS sends with a 4xx status although a retry can succeed.
  private static final Set<String> THROTTLED =
      Set.of("Throttling", "Throttled", "ThrottlingException", "KMSThrottling");

  private final HttpSender sender;
  private final RotatingSigner signers;
  private final MessageTemplates texts;

  private final InstantSource clock;

  /// The templates of the destination and the message.
  record MessageTemplates(
      String apiUrl,
      String topicArn,
      String phoneNumber,
      String targetArn,
      MessageField subject,
      MessageField message,
      Map<String, String> attributes) {
    /// Copies the attributes.
    MessageTemplates {
      attributes = Map.copyOf(attributes);
    }
  }

  Sns(HttpSender sender, SigV4Settings sigv4, MessageTemplates texts, Network.Rules rules) {
    this.sender = sender;

    this.texts = texts;
    this.signers = new RotatingSigner(sigv4, new AwsEnvironment(rules.environment()), sender);
    this.clock = rules.clock();
  }

  @Override
  public String targetTemplate() {
    return texts.apiUrl();
  }

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    return Preview.of(render.text(texts.subject()), render.required(texts.message()));
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws WordingException, IOException, InterruptedException {
    AwsSigner signer = signers.current();
    String apiUrl = render.exact(texts.apiUrl());
    URI url = Settings.folder(Urls.of(apiUrl.isEmpty() ? signer.endpoint() : apiUrl));
    byte[] body = Urls.form(form(request.notification(), render)).getBytes(StandardCharsets.UTF_8);
    return classify(sender.send(signer.sign(url, body, clock.instant())));
  }

  private SendResult classify(HttpResponse response) throws IOException {
    if (response.isSuccess()
        && !response.text().isBlank()
        && !response.text().contains("<PublishResult")) {
      return SendResults.unreadable("the response has no PublishResult");
    }
    String message = element(response.body(), "Message");
    String details = message.isEmpty() ? response.body() : message;
    String error = texts.phoneNumber().isEmpty() ? details : PhoneNumbers.hide(details);
    if (THROTTLED.contains(element(response.body(), "Code"))) {
      return new Retryable(
          SendResults.pause(response),
          FailureReason.RATE_LIMITED,
          "SNS throttled the request: " + error);
    }
    return SendResults.judge(response, error, "");
  }

  private Map<String, String> form(Notification notification, Renderer render)
      throws WordingException {
    Map<String, String> form = new LinkedHashMap<>();
    form.put("Action", "Publish");
    form.put("Version", "2010-03-31");
    String topic = render.exact(texts.topicArn()).strip();
    String phone = render.exact(texts.phoneNumber()).strip();
    put(form, "TopicArn", topic);
    put(form, "PhoneNumber", phone);
    put(form, "TargetArn", render.exact(texts.targetArn()).strip());
    put(
        form,
        "Subject",
        Cut.toRunes(Cut.toOneLine(render.text(texts.subject())).stripLeading(), SUBJECT_RUNES));
    Map<String, String> attributes = new TreeMap<>();
    for (Map.Entry<String, String> each : texts.attributes().entrySet()) {
      attributes.put(render.text(each.getKey()), render.text(each.getValue()));
    }
    // SNS rejects an attribute with a blank name or an empty value.
    attributes.entrySet().removeIf(each -> each.getKey().isBlank() || each.getValue().isEmpty());
    String message = render.required(texts.message());
    String cut =
        render.fit(
            message,
            phone.isEmpty() ? roomBeside(attributes) : new TextLimit(MAX_PHONE_BYTES, Unit.BYTES));
    if (!cut.equals(message)) {
      attributes.put("truncated", "true");
    }
    form.put("Message", cut);
    int index = 1;
    for (Map.Entry<String, String> each : attributes.entrySet()) {
      String entry = "MessageAttributes.entry." + index++;
      form.put(entry + ".Name", each.getKey());
      form.put(entry + ".Value.DataType", "String");
      form.put(entry + ".Value.StringValue", each.getValue());
    }
    if (topic.endsWith(".fifo")) {
      // Alertmanager uses the group's hash, which makes AWS drop changes for five minutes.
      form.put("MessageDeduplicationId", Cut.hard(notification.idempotencyKey(), 128));
      form.put("MessageGroupId", GroupHash.of(notification));
    }
    return form;
  }

  /// The names, types and values of attributes count towards the size of a message.
  private static TextLimit roomBeside(Map<String, String> attributes) {
    TextLimit room = new TextLimit(MAX_BYTES, Unit.BYTES).minus("truncated" + "String" + "true");
    for (Map.Entry<String, String> each : attributes.entrySet()) {
      room = room.minus(each.getKey() + "String" + each.getValue());
    }
    return room;
  }

  private static void put(Map<String, String> form, String name, String value) {
    if (!value.isEmpty()) {
      form.put(name, value);
    }
  }

  private static String element(String xml, String name) {
    Matcher found = Pattern.compile("<" + name + ">([^<]*)</" + name + ">").matcher(xml);
    return found.find() ? found.group(1) : "";
  }
}
