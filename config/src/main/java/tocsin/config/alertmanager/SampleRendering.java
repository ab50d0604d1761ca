package tocsin.config.alertmanager;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.gotemplate.TemplateException.MissingField;
import tocsin.labels.Labels;
import tocsin.metering.Pacing;
import tocsin.template.TemplateData;
import tocsin.template.TemplateException;
import tocsin.template.Templates;
import tocsin.text.Spelling;
import tocsin.yaml.Diagnostic;

/// Renders templates for a firing and a resolved alert, to find what is wrong whatever the alerts
/// are. An error that other labels could avoid is left alone.
final class SampleRendering {
  /// A template that needs more is not judged, so that it cannot delay a reload.
  private static final long MAX_STEPS = 20_000;

  private static final int MAX_FIELD_LENGTH = 60;

  /// The Go types of the data that templates get.
  private static final Pattern DATA_TYPE = Pattern.compile("\\*?template\\.(\\w+)");

  private static final Pattern STATUS =
      Pattern.compile("\\b(?:eq|ne) +[$\\w]*\\.Status +\"(Firing|FIRING|Resolved|RESOLVED)\"");
  private static final List<String> ALERT_FIELDS =
      List.of(
          "Status", "Labels", "Annotations", "StartsAt", "EndsAt", "GeneratorURL", "Fingerprint");
  private static final List<String> DATA_FIELDS =
      List.of(
          "Receiver",
          "Status",
          "Alerts",
          "GroupLabels",
          "CommonLabels",
          "CommonAnnotations",
          "ExternalURL",
          "GroupKey");
  private static final List<TemplateData> SAMPLES = List.of(sample("firing"), sample("resolved"));

  private final Templates templates;
  private final Map<String, Optional<Diagnostic>> known = new HashMap<>();

  SampleRendering(Templates templates) {
    this.templates = templates;
  }

  private static TemplateData sample(String status) {
    Labels labels = Labels.of(Labels.ALERT_NAME, "Sample", "severity", "critical");
    Labels annotations = Labels.of("summary", "A sample", "description", "A sample");
    ZonedDateTime at = Instant.EPOCH.atZone(ZoneOffset.UTC);
    var alert =
        new TemplateData.AlertFacts(
            status,
            labels,
            annotations,
            at,
            status.equals("resolved") ? Optional.of(at) : Optional.empty(),
            "http://localhost",
            labels.fingerprint().toString());
    return TemplateData.of(
        new TemplateData.Facts(
            "sample",
            status,
            List.of(alert),
            "first notification",
            labels,
            labels,
            annotations,
            Labels.EMPTY,
            "http://localhost",
            "{}:" + labels));
  }

  /// The mistake in a valid template, with its correction.
  Optional<Diagnostic> mistake(String template) {
    return known.computeIfAbsent(
        template,
        _ ->
            SAMPLES.stream()
                .flatMap(sample -> missingField(template, sample).stream())
                .findFirst()
                .or(() ->
                    STATUS
                        .matcher(template)
                        .results()
                        .findFirst()
                        .map(found ->
                            new Diagnostic(
                                "a status is never \"%s\"".formatted(found.group(1)),
                                "write \"%s\""
                                    .formatted(found.group(1).toLowerCase(Locale.ROOT))))));
  }

  private Optional<Diagnostic> missingField(String template, TemplateData sample) {
    return Pacing.within(MAX_STEPS, () -> failure(template, sample))
        .flatMap(SampleRendering::describe);
  }

  private static Optional<Diagnostic> describe(MissingField field) {
    Matcher type = DATA_TYPE.matcher(field.type());
    if (field.name().length() > MAX_FIELD_LENGTH || !type.lookingAt()) {
      return Optional.empty();
    }
    return Optional.of(
        new Diagnostic(
            "this template will fail, because there is no field ." + field.name() + " here",
            correction(field.name(), type.group(1))));
  }

  private Optional<MissingField> failure(String template, TemplateData sample) {
    try {
      var _ = templates.expandText(template, sample);
      return Optional.empty();
    } catch (TemplateException e) {
      return e.missingField();
    }
  }

  private static String correction(String field, String type) {
    if (type.equals("Data") && ALERT_FIELDS.contains(field)) {
      String common =
          DATA_FIELDS.contains("Common" + field) ? "write .Common" + field + ", or " : "";
      return common + "use it inside range .Alerts";
    }
    if (type.equals("Alert") && DATA_FIELDS.contains(field)) {
      return "inside range .Alerts, write $." + field;
    }
    return Spelling.nearest(field, type.equals("Alert") ? ALERT_FIELDS : DATA_FIELDS)
        .map(near -> "write ." + near)
        .orElse("");
  }
}
