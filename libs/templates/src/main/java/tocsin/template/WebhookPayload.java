package tocsin.template;

import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import tocsin.template.TemplateData.AlertFacts;
import tocsin.template.TemplateData.Facts;

/// The fields of Alertmanager's webhook payload, in its order. A value is a text, a number,
/// `Labels`, or the list of the alerts' fields.
final class WebhookPayload {
  /// The end of a firing alert.
  static final String NEVER = "0001-01-01T00:00:00Z";

  private static final DateTimeFormatter RFC3339_NANO =
      new DateTimeFormatterBuilder()
          .appendPattern("uuuu-MM-dd'T'HH:mm:ss")
          .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
          .appendOffsetId()
          .toFormatter(Locale.ROOT);

  private WebhookPayload() {}

  static Map<String, Object> of(Facts facts, int truncatedAlerts) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("receiver", facts.receiver());
    fields.put("status", facts.status());
    fields.put("alerts", facts.alerts().stream().map(WebhookPayload::of).toList());
    fields.put("notification_reason", facts.reason());
    fields.put("groupLabels", facts.groupLabels());
    fields.put("commonLabels", facts.commonLabels());
    fields.put("commonAnnotations", facts.commonAnnotations());
    fields.put("routeLabels", facts.routeLabels());
    fields.put("externalURL", facts.externalUrl());
    fields.put("version", "4");
    fields.put("groupKey", facts.groupKey());
    fields.put("truncatedAlerts", truncatedAlerts);
    return fields;
  }

  private static Map<String, Object> of(AlertFacts alert) {
    var fields = new LinkedHashMap<String, Object>();
    fields.put("status", alert.status());
    fields.put("labels", alert.labels());
    fields.put("annotations", alert.annotations());
    fields.put("startsAt", RFC3339_NANO.format(alert.startsAt()));
    fields.put("endsAt", alert.endsAt().map(RFC3339_NANO::format).orElse(NEVER));
    fields.put("generatorURL", alert.generatorUrl());
    fields.put("fingerprint", alert.fingerprint());
    return fields;
  }
}
