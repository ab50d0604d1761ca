package tocsin.sns;

import tocsin.http.Answer;
import tocsin.http.Answers;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.integration.Cut;
import tocsin.integration.GroupHash;
import tocsin.integration.MessageField;
import tocsin.integration.Provider;
import tocsin.integration.Renderer;
import tocsin.integration.Settings;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.notify.Delivery;
import tocsin.notify.Delivery.Reason;
import tocsin.notify.Delivery.TryLater;
import tocsin.notify.Notification;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// Publishes to a topic, a phone or an endpoint of Amazon SNS.
record Sns(HttpSender sender, AwsLogin login, Texts texts, InstantSource clock)
        implements Provider {
    private static final int MAX_BYTES = 256 * 1024;
    private static final int MAX_PHONE_BYTES = 1600;
    private static final int SUBJECT_RUNES = 99;

    /// Error codes that AWS sends with a 4xx status although a retry can succeed.
    private static final Set<String> THROTTLED =
            Set.of("Throttling", "Throttled", "ThrottlingException", "KMSThrottling");

    /// Where and what, as templates.
    record Texts(
            String apiUrl,
            String topicArn,
            String phoneNumber,
            String targetArn,
            MessageField subject,
            MessageField message,
            Map<String, String> attributes) {
        /// Copies the attributes.
        Texts {
            attributes = Map.copyOf(attributes);
        }
    }

    @Override
    public Delivery send(Notification notification, Renderer render)
            throws WordingException, IOException, InterruptedException {
        String region = login.region();
        String apiUrl = render.exact(texts.apiUrl());
        String base =
                apiUrl.isEmpty() ? "https://" + TokenService.host("sns", region) + "/" : apiUrl;
        URI url = Settings.folder(Urls.of(base));
        byte[] body = Urls.form(form(notification, render)).getBytes(StandardCharsets.UTF_8);
        Instant now = clock.instant();
        Map<String, String> headers =
                new SigV4(region, "sns", login.credentials(now))
                        .headers(url, TokenService.FORM, body, now);
        Answer answer = sender.send(new Request("POST", url, body, headers, Duration.ZERO));
        if (answer.isSuccess()
                && !answer.text().isBlank()
                && !answer.text().contains("<PublishResult")) {
            return new TryLater(Duration.ZERO, Reason.OTHER, "the answer is no PublishResult");
        }
        String said = TokenService.element(answer.body(), "Message");
        if (THROTTLED.contains(TokenService.element(answer.body(), "Code"))) {
            return new TryLater(
                    Answers.pause(answer),
                    Reason.RATE_LIMITED,
                    "SNS throttled the request: " + said);
        }
        return Answers.judge(answer, said.isEmpty() ? answer.body() : said, "");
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
                Cut.toRunes(
                        Cut.toOneLine(render.text(texts.subject())).stripLeading(), SUBJECT_RUNES));
        Map<String, String> attributes = new TreeMap<>();
        for (Map.Entry<String, String> each : texts.attributes().entrySet()) {
            attributes.put(render.text(each.getKey()), render.text(each.getValue()));
        }
        // SNS rejects an attribute with an empty name or value.
        attributes
                .entrySet()
                .removeIf(each -> each.getKey().isEmpty() || each.getValue().isEmpty());
        String message = render.required(texts.message());
        String cut =
                render.fit(
                        message,
                        phone.isEmpty()
                                ? roomBeside(attributes)
                                : new TextLimit(MAX_PHONE_BYTES, Unit.BYTES));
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
            // Upstream's id is the group's, so that AWS drops what follows within five minutes.
            form.put("MessageDeduplicationId", Cut.hard(notification.idempotencyKey(), 128));
            form.put("MessageGroupId", GroupHash.of(notification));
        }
        return form;
    }

    /// The names, types and values of attributes count towards the size of a message.
    private static TextLimit roomBeside(Map<String, String> attributes) {
        TextLimit room =
                new TextLimit(MAX_BYTES, Unit.BYTES).minus("truncated" + "String" + "true");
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
}
