package tocsin.victorops;

import java.util.Map;
import java.util.Set;
import tocsin.integration.Defaults;
import tocsin.integration.IntegrationKind;
import tocsin.integration.Settings;
import tocsin.notify.Notifier;
import tocsin.victorops.VictorOps.MessageTemplates;
import tocsin.yaml.Fields;

/// `victorops_configs`.
public final class VictorOpsKind implements IntegrationKind {
  private static final String API =
      "https://alert.victorops.com/integrations/generic/20131114/alert/";
  private static final Set<String> RESERVED_FIELDS =
      Set.of(
          "routing_key",
          "message_type",
          "state_message",
          "entity_display_name",
          "monitoring_tool",
          "entity_id",
          "entity_state");

  @Override
  public String name() {
    return "victorops";
  }

  @Override
  public boolean sendsResolved() {
    return true;
  }

  @Override
  public boolean closesIncidents() {
    return true;
  }

  @Override
  public Notifier read(Fields fields, Defaults defaults) {
    var settings = new Settings(fields, defaults);
    Map<String, String> custom = fields.textMap("custom_fields");
    for (String name : custom.keySet()) {
      if (RESERVED_FIELDS.contains(name)) {
        fields.problem(
            "custom_fields",
            "victorOps config contains custom field "
                + name
                + " which cannot be used as it conflicts with the fixed/static"
                + " fields");
      }
    }
    String routing = settings.required("routing_key", "missing Routing key in VictorOps config");
    var victorOps =
        new VictorOps(
            settings.sender(),
            settings.url("api_url", "victorops_api_url", API, ""),
            settings.requiredSecret(
                "api_key", "victorops_api_key", "no global VictorOps API Key set"),
            new MessageTemplates(
                routing,
                settings.text("message_type", "CRITICAL"),
                settings.field("state_message", "victorops.default.state_message"),
                settings.field("entity_display_name", "victorops.default.entity_display_name"),
                settings.field("monitoring_tool", "victorops.default.monitoring_tool"),
                custom));
    settings.done("victorops");
    return settings.build(victorOps);
  }
}
