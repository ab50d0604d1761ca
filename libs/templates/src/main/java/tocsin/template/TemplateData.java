package tocsin.template;

import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tocsin.gotemplate.value.Value;
import tocsin.labels.Labels;

/// Alertmanager's template `Data`, built once per notification.
public final class TemplateData {
  /// Without a server, every schedule is empty.
  static final Function<String, Optional<List<String>>> NOBODY = _ -> Optional.of(List.of());

  private final Facts facts;
  private final Value value;
  private final int truncatedAlerts;
  private final Function<String, Optional<List<String>>> onCall;

  private TemplateData(
      Facts facts,
      Value value,
      Function<String, Optional<List<String>>> onCall,
      int truncatedAlerts) {
    this.truncatedAlerts = truncatedAlerts;
    this.facts = facts;
    this.value = value;
    this.onCall = onCall;
  }

  /// An alert of the notification.
  ///
  /// @param status `firing` or `resolved`
  /// @param endsAt empty while the alert fires
  /// @param fingerprint sixteen hexadecimal digits
  public record AlertFacts(
      String status,
      Labels labels,
      Labels annotations,
      ZonedDateTime startsAt,
      Optional<ZonedDateTime> endsAt,
      String generatorUrl,
      String fingerprint) {}

  /// The notification.
  ///
  /// @param receiver the receiver's name as templates see it: by `quotedReceiver`
  /// @param status `firing` or `resolved`
  /// @param reason why it is sent, in upstream's word
  /// @param externalUrl without a trailing slash
  /// @param groupKey as in the webhook payload
  public record Facts(
      String receiver,
      String status,
      List<AlertFacts> alerts,
      String reason,
      Labels groupLabels,
      Labels commonLabels,
      Labels commonAnnotations,
      Labels routeLabels,
      String externalUrl,
      String groupKey) {
    /// Copies the list.
    public Facts {
      alerts = List.copyOf(alerts);
    }

    /// A new map with the fields of the webhook payload, in Alertmanager's order. A value is a
    /// text, a number, [Labels], or a list of such maps.
    public Map<String, Object> payload(int truncatedAlerts) {
      return WebhookPayload.of(this, truncatedAlerts);
    }
  }

  /// Converts a notification.
  public static TemplateData of(Facts facts) {
    return of(facts, 0);
  }

  /// Converts a notification, with the field of its webhook payload that only Mustache sees.
  public static TemplateData of(Facts facts, int truncatedAlerts) {
    return new TemplateData(facts, AlertTypes.data(facts), NOBODY, truncatedAlerts);
  }

  /// Uses a struct instead of a pointer, which affects only error messages.
  static TemplateData byValue(Facts facts) {
    Value.Struct pointer = AlertTypes.data(facts);
    return new TemplateData(
        facts, new Value.Struct(pointer.struct(), pointer.struct(), pointer.fields()), NOBODY, 0);
  }

  /// The pairs that all label sets have.
  public static Labels common(List<Labels> all) {
    if (all.isEmpty()) {
      return Labels.EMPTY;
    }
    Labels first = all.getFirst();
    return first.filter(name -> {
      String value = first.get(name);
      return all.stream().allMatch(each -> each.get(name).equals(value));
    });
  }

  /// Escapes regular expression characters in a receiver's name, as Alertmanager does.
  public static String quotedReceiver(String name) {
    var text = new StringBuilder();
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      if ("\\.+*?()|[]{}^$".indexOf(c) >= 0) {
        text.append('\\');
      }
      text.append(c);
    }
    return text.toString();
  }

  /// The notification.
  public Facts facts() {
    return facts;
  }

  /// A copy for which the function `onCall` asks `people`.
  ///
  /// @param people who is on call for a schedule; empty if it is unknown
  public TemplateData withOnCall(Function<String, Optional<List<String>>> people) {
    return new TemplateData(facts, value, people, truncatedAlerts);
  }

  Function<String, Optional<List<String>>> onCall() {
    return onCall;
  }

  Map<String, Object> payload() {
    return facts.payload(truncatedAlerts);
  }

  Value value() {
    return value;
  }
}
