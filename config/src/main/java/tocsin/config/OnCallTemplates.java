package tocsin.config;

import tocsin.template.TemplateData;
import tocsin.template.TemplateException;
import tocsin.template.Templates;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Templates whose function `onCall` reads schedules.
///
/// @param people who is on call for a schedule now; empty if it is unknown
record OnCallTemplates(Templates templates, Function<String, Optional<List<String>>> people)
        implements Templates {
    /// Templates that see only the schedules with a prefix, and name them without it.
    OnCallTemplates within(String prefix, Templates own) {
        return new OnCallTemplates(
                own, name -> name.contains("/") ? Optional.empty() : people.apply(prefix + name));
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
