package tocsin.config.alertmanager;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import tocsin.template.TemplateException;
import tocsin.template.Templates;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;
import tocsin.yaml.YamlNode;

/// Checks the inline templates of a configuration when it loads. Alertmanager finds such errors
/// only when it sends. They are warnings here, except in a webhook URL, which Alertmanager rejects
/// too, and in Slack blocks.
final class TemplateTexts {
  private static final String OPEN = "{{";
  private static final Pattern STRICT =
      Pattern.compile(".*(webhook_configs\\[\\d+]\\.url|slack_configs\\[\\d+]\\.blocks.*)");

  private static final Pattern SECRET =
      Pattern.compile(
          "(token|token_id|secret|secrets\\[\\d+]|password|key|credentials|api_url|webhook_url)$");

  private final Templates templates;
  private final SampleRendering samples;
  private final Problems problems;
  private final List<Problem> warnings = new ArrayList<>();

  private TemplateTexts(Templates templates, Problems problems) {
    this.templates = templates;
    this.samples = new SampleRendering(templates);
    this.problems = problems;
  }

  /// Returns the warnings for all templates under a node.
  public static List<Problem> check(YamlNode top, Templates templates, Problems problems) {
    var texts = new TemplateTexts(templates, problems);
    texts.look(top);
    return texts.warnings;
  }

  private void look(YamlNode node) {
    switch (node) {
      case YamlNode.Scalar scalar -> read(scalar);
      case YamlNode.Sequence list -> list.items().forEach(this::look);
      case YamlNode.Mapping mapping ->
          mapping.entries().values().forEach(entry -> look(entry.value()));
    }
  }

  private void read(YamlNode.Scalar scalar) {
    if (!scalar.text().contains(OPEN)) {
      return;
    }
    try {
      templates.check(scalar.text());
      templates
          .missing(scalar.text())
          .ifPresentOrElse(
              name -> warn(scalar, "template \"" + name + "\" not defined"),
              () ->
                  samples
                      .mistake(scalar.text())
                      .ifPresent(mistake -> problems.advise(scalar, mistake)));
    } catch (TemplateException e) {
      if (STRICT.matcher(scalar.path()).matches()) {
        problems.add(scalar, "invalid template syntax: " + cause(scalar, e));
      } else {
        warn(scalar, cause(scalar, e));
      }
    }
  }

  /// The parser quotes the text near an error.
  private static String cause(YamlNode.Scalar scalar, TemplateException error) {
    return SECRET.matcher(scalar.path()).find()
        ? "the text after {{ is invalid; it is not shown, because it may be a secret"
        : String.valueOf(error.getMessage());
  }

  private void warn(YamlNode.Scalar scalar, String reason) {
    warnings.add(Problem.at(scalar, "this template will fail: " + reason));
  }
}
