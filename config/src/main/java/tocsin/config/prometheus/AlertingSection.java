package tocsin.config.prometheus;

import java.util.Set;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// Checks `alerting`.
final class AlertingSection {
  private AlertingSection() {}

  static void check(Fields top, FileContext context) {
    top.fields("alerting").ifPresent(fields -> section(fields, context));
  }

  private static void section(Fields fields, FileContext context) {
    Relabelling.check(fields, "alert_relabel_configs", ScrapeFields.UTF8);
    for (YamlNode item : fields.items("alertmanagers")) {
      alertmanager(Fields.of(item, fields.problems()), context);
    }
    fields.done("alerting");
  }

  private static void alertmanager(Fields fields, FileContext context) {
    fields.text("scheme");
    fields.text("path_prefix");
    fields.duration("timeout");
    ScrapeFields.oneOf(fields, "api_version", Set.of("v2"));
    Relabelling.check(fields, "relabel_configs", ScrapeFields.UTF8);
    Relabelling.check(fields, "alert_relabel_configs", ScrapeFields.UTF8);
    fields.node("sigv4");
    context.checkHttp(fields);
    boolean relabels = !fields.items("relabel_configs").isEmpty();
    new Discoveries(context, "alertmanager config", relabels).check(fields);
    fields.done("alertmanagers");
  }
}
