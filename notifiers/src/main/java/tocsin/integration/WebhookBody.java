package tocsin.integration;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

import tocsin.alert.Alert;
import tocsin.history.internal.detail.KeptAlerts;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.notify.Delivery;
import tocsin.notify.Notification;
import tocsin.notify.internal.SendDetails;
import tocsin.template.TemplateData;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Locale;

/// Alertmanager's webhook payload, with its field order and HTML escaping.
public final class WebhookBody {
    private static final JsonFactory JSON = new JsonFactory();
    private static final String NEVER = "0001-01-01T00:00:00Z";
    private static final DateTimeFormatter RFC3339_NANO =
            new DateTimeFormatterBuilder()
                    .appendPattern("uuuu-MM-dd'T'HH:mm:ss")
                    .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                    .appendOffsetId()
                    .toFormatter(Locale.ROOT);

    private final Notification notification;
    private final List<Alert> alerts;
    private final int truncated;
    private final String externalUrl;

    /// Creates the payload for a notification.
    ///
    /// @param maxAlerts the maximum number of alerts; 0 for all
    public WebhookBody(Notification notification, long maxAlerts, String externalUrl) {
        this.notification = notification;
        this.externalUrl = externalUrl;
        int all = notification.alerts().size();
        int kept = maxAlerts > 0 ? (int) Math.min(maxAlerts, all) : all;
        this.alerts = notification.alerts().subList(0, kept);
        this.truncated = all - kept;
    }

    /// Reports which alerts a delivered payload had, if it left some out, and returns the result.
    public Delivery noted(Delivery result) {
        if (truncated > 0 && result instanceof Delivery.Delivered) {
            List<Fingerprint> kept = alerts.stream().map(Alert::fingerprint).toList();
            SendDetails.current().setKept(KeptAlerts.of(kept, kept.size() + truncated));
        }
        return result;
    }

    /// The notification with only the alerts that the payload includes.
    public Notification told() {
        return notification.with(alerts);
    }

    /// Encodes the payload with this `version` field.
    public byte[] bytes(String version) {
        var bytes = new ByteArrayOutputStream();
        try (JsonGenerator json = JSON.createGenerator(bytes)) {
            json.setCharacterEscapes(new HtmlEscapes());
            write(json, version);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        bytes.write('\n');
        return bytes.toByteArray();
    }

    private void write(JsonGenerator json, String version) throws IOException {
        boolean fires = alerts.stream().anyMatch(alert -> !alert.isResolved(notification.now()));
        json.writeStartObject();
        json.writeStringField("receiver", TemplateData.quotedReceiver(notification.receiver()));
        json.writeStringField("status", fires ? "firing" : "resolved");
        json.writeArrayFieldStart("alerts");
        for (Alert alert : alerts) {
            write(json, alert);
        }
        json.writeEndArray();
        json.writeStringField("notification_reason", notification.reason());
        write(json, "groupLabels", notification.groupLabels());
        write(json, "commonLabels", CommonLabels.of(alerts.stream().map(Alert::labels).toList()));
        write(
                json,
                "commonAnnotations",
                CommonLabels.of(alerts.stream().map(Alert::annotations).toList()));
        write(json, "routeLabels", notification.routeLabels());
        json.writeStringField("externalURL", externalUrl);
        json.writeStringField("version", version);
        json.writeStringField("groupKey", notification.groupKey());
        json.writeNumberField("truncatedAlerts", truncated);
        json.writeEndObject();
    }

    private void write(JsonGenerator json, Alert alert) throws IOException {
        boolean resolved = alert.isResolved(notification.now());
        json.writeStartObject();
        json.writeStringField("status", resolved ? "resolved" : "firing");
        write(json, "labels", alert.labels());
        write(json, "annotations", alert.annotations());
        json.writeStringField("startsAt", rfc3339(alert.zonedStart()));
        json.writeStringField("endsAt", resolved ? rfc3339(alert.zonedEnd()) : NEVER);
        json.writeStringField("generatorURL", alert.generatorUrl());
        json.writeStringField("fingerprint", alert.fingerprint().toString());
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, String name, Labels labels) throws IOException {
        json.writeObjectFieldStart(name);
        for (int i = 0; i < labels.size(); i++) {
            json.writeStringField(labels.name(i), labels.value(i));
        }
        json.writeEndObject();
    }

    /// Formats with up to nine fractional digits and no trailing zeros.
    private static String rfc3339(ZonedDateTime at) {
        return RFC3339_NANO.format(at);
    }
}
