package tocsin.integration;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import tocsin.alert.Alert;
import tocsin.gotemplate.Limits;
import tocsin.labels.Labels;
import tocsin.notify.Notification;
import tocsin.template.GoTemplates;
import tocsin.template.TemplateData;
import tocsin.template.TemplateData.AlertFacts;
import tocsin.template.TemplateData.Facts;
import tocsin.template.TemplateException;
import tocsin.template.Templates;

/// Binds a set of templates to notifications.
public record TemplateWording(Templates templates, String externalUrl)
    implements NotificationTemplates {
  @Override
  public BoundTemplates about(Notification notification) {
    return about(notification, 0);
  }

  @Override
  public BoundTemplates about(Notification notification, int truncatedAlerts) {
    Facts facts = facts(notification, notification.routeLabels(), externalUrl);
    return new Expanded(templates, TemplateData.of(facts, truncatedAlerts));
  }

  /// The template data for a notification with these route labels.
  TemplateData data(Notification notification, Labels routeLabels) {
    return TemplateData.of(facts(notification, routeLabels, externalUrl));
  }

  /// The values that templates can read for a notification with these route labels.
  public static Facts facts(Notification notification, Labels routeLabels, String externalUrl) {
    List<Alert> alerts = notification.alerts();
    return new Facts(
        TemplateData.quotedReceiver(notification.receiver()),
        notification.isFiring() ? "firing" : "resolved",
        alerts.stream().map(alert -> facts(alert, notification)).toList(),
        notification.reason(),
        notification.groupLabels(),
        CommonLabels.of(alerts.stream().map(Alert::labels).toList()),
        CommonLabels.of(alerts.stream().map(Alert::annotations).toList()),
        routeLabels,
        externalUrl,
        notification.groupKey());
  }

  private static AlertFacts facts(Alert alert, Notification notification) {
    boolean resolved = alert.isResolved(notification.now());
    return new AlertFacts(
        resolved ? "resolved" : "firing",
        alert.labels(),
        alert.annotations(),
        alert.zonedStart(),
        resolved ? Optional.of(alert.zonedEnd()) : Optional.empty(),
        alert.generatorUrl(),
        alert.fingerprint().toString());
  }

  /// Parses the built-in templates on first use.
  private static final class BuiltIn {
    static final Templates TEMPLATES = load();

    private static Templates load() {
      try {
        // The built-in templates never read the clock.
        return GoTemplates.load(List.of(), InstantSource.fixed(Instant.EPOCH), Limits.DEFAULT);
      } catch (TemplateException e) {
        throw new IllegalStateException("invalid built-in template", e);
      }
    }
  }

  private record Expanded(Templates templates, TemplateData data) implements BoundTemplates {
    @Override
    public BoundTemplates builtIn() {
      return new Expanded(BuiltIn.TEMPLATES, data);
    }

    @Override
    public String text(String template) throws WordingException {
      try {
        return template.isEmpty() ? "" : templates.expandText(template, data);
      } catch (TemplateException e) {
        throw new WordingException(e.getMessage(), e);
      }
    }

    @Override
    public String html(String template) throws WordingException {
      try {
        return template.isEmpty() ? "" : templates.expandHtml(template, data);
      } catch (TemplateException e) {
        throw new WordingException(e.getMessage(), e);
      }
    }
  }
}
