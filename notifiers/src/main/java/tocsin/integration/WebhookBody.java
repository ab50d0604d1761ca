package tocsin.integration;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import tocsin.alert.Alert;
import tocsin.history.detail.KeptAlerts;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.notify.SendResult;

/// Alertmanager's webhook payload, with its field order and HTML escaping.
public final class WebhookBody {
  private static final JsonFactory JSON = new JsonFactory();

  private final Notification notification;
  private final List<Alert> alerts;
  private final int truncated;
  private final int withheld;
  private final String externalUrl;

  /// Creates the payload for a notification.
  ///
  /// @param maxAlerts the maximum number of alerts; 0 for all
  /// @param withheld how many firing alerts the notification lacks already
  public WebhookBody(Notification notification, long maxAlerts, int withheld, String externalUrl) {
    this.withheld = withheld;
    this.notification = notification;
    this.externalUrl = externalUrl;
    int all = notification.alerts().size();
    int kept = maxAlerts > 0 ? (int) Math.min(maxAlerts, all) : all;
    this.alerts = notification.alerts().subList(0, kept);
    this.truncated = all - kept;
  }

  /// Adds to a result which alerts the delivered payload had, if it left some out.
  public SendResult noted(SendResult result) {
    if (truncated > 0 && result instanceof SendResult.Delivered delivered) {
      List<Fingerprint> kept = alerts.stream().map(Alert::fingerprint).toList();
      return delivered.withKept(KeptAlerts.of(kept, kept.size() + truncated));
    }
    return result;
  }

  /// The notification with only the alerts that the payload includes.
  public Notification sent() {
    return notification.with(alerts);
  }

  /// Encodes the payload with this `version` field.
  public byte[] bytes(String version) {
    return bytes(version, Map.of());
  }

  /// Encodes the payload with this `version` field, and with `metadata` unless it is empty.
  public byte[] bytes(String version, Map<String, String> metadata) {
    Map<String, Object> payload =
        TemplateWording.facts(sent(), notification.routeLabels(), externalUrl).payload(truncated());
    payload.put("version", version);
    if (!metadata.isEmpty()) {
      payload.put("metadata", metadata);
    }
    var bytes = new ByteArrayOutputStream();
    try (JsonGenerator json = JSON.createGenerator(bytes)) {
      json.setCharacterEscapes(new HtmlEscapes());
      write(json, payload);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    bytes.write('\n');
    return bytes.toByteArray();
  }

  int truncated() {
    return truncated + withheld;
  }

  private static void write(JsonGenerator json, Object value) throws IOException {
    switch (value) {
      case Map<?, ?> fields -> {
        json.writeStartObject();
        for (Map.Entry<?, ?> field : fields.entrySet()) {
          json.writeFieldName(field.getKey().toString());
          write(json, field.getValue());
        }
        json.writeEndObject();
      }
      case List<?> items -> {
        json.writeStartArray();
        for (Object item : items) {
          write(json, item);
        }
        json.writeEndArray();
      }
      case Labels labels -> {
        json.writeStartObject();
        for (int i = 0; i < labels.size(); i++) {
          json.writeStringField(labels.name(i), labels.value(i));
        }
        json.writeEndObject();
      }
      default -> json.writeObject(value);
    }
  }
}
