package tocsin.config.alertmanager;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import tocsin.integration.TemplateWording;
import tocsin.template.TemplateData;
import tocsin.template.TemplateException;
import tocsin.template.Templates;

/// Templates whose function `onCall` reads schedules.
///
/// @param people who is on call for a schedule now; empty if it is unknown
record OnCallTemplates(Templates templates, Function<String, Optional<List<String>>> people)
    implements Templates {
  /// The wording of a team, which sees only the schedules with its prefix and names them without
  /// it.
  ///
  /// @param server as [AlertmanagerFile] has read it
  /// @param own empty if the team has the server's templates
  static TemplateWording ofTeam(TemplateWording server, String prefix, Optional<Templates> own) {
    var base = (OnCallTemplates) server.templates();
    return new TemplateWording(
        new OnCallTemplates(
            own.orElse(base.templates),
            name -> name.contains("/") ? Optional.empty() : base.people.apply(prefix + name)),
        server.externalUrl());
  }

  @Override
  public void check(String template) throws TemplateException {
    templates.check(template);
  }

  @Override
  public Optional<String> missing(String template) throws TemplateException {
    return templates.missing(template);
  }

  @Override
  public String expandText(String template, TemplateData data) throws TemplateException {
    return templates.expandText(template, data.withOnCall(people));
  }

  @Override
  public String expandHtml(String template, TemplateData data) throws TemplateException {
    return templates.expandHtml(template, data.withOnCall(people));
  }
}
