package tocsin.template;

import java.util.Optional;
import tocsin.metering.Pacing;

/// Renders marked templates with Mustache, and all others as Go templates.
public final class MarkedTemplates implements Templates {
  /// The prefix of Mustache templates. YAML files cannot contain a literal NUL.
  private static final String MARK = "\u0000mustache\u0000";

  private final Templates go;
  private final MustacheTemplates mustache;

  /// Combines the two engines.
  public MarkedTemplates(Templates go, MustacheTemplates mustache) {
    this.go = go;
    this.mustache = mustache;
  }

  /// Marks a text as Mustache.
  public static String mark(String template) {
    return MARK + template;
  }

  @Override
  public void check(String template) throws TemplateException {
    if (!template.startsWith(MARK)) {
      go.check(template);
    }
  }

  @Override
  public Optional<String> missing(String template) throws TemplateException {
    return template.startsWith(MARK) ? Optional.empty() : go.missing(template);
  }

  @Override
  public String expandText(String template, TemplateData data) throws TemplateException {
    return Pacing.inTurns(
        owner(data),
        () ->
            template.startsWith(MARK)
                ? mustache.expandText(template.substring(MARK.length()), data)
                : go.expandText(template, data));
  }

  @Override
  public String expandHtml(String template, TemplateData data) throws TemplateException {
    return Pacing.inTurns(
        owner(data),
        () ->
            template.startsWith(MARK)
                ? mustache.expandHtml(template.substring(MARK.length()), data)
                : go.expandHtml(template, data));
  }

  /// The names of a team's receivers start with the team and a slash.
  private static String owner(TemplateData data) {
    return data.facts().receiver().split("/", 2)[0];
  }
}
