package tocsin.gotemplate;

import java.util.Map;
import tocsin.gotemplate.html.EscapeException;
import tocsin.gotemplate.html.Escaper;
import tocsin.gotemplate.html.HtmlFunctions;
import tocsin.gotemplate.parse.Tree;

/// Templates whose output is escaped according to its HTML context.
public final class HtmlSet {
  private final TemplateSet templates;

  /// The HTML flavour of a set.
  public HtmlSet(TemplateSet templates) {
    this.templates = templates;
  }

  /// Parses a template, and escapes it and all that it calls.
  public TemplateSet with(String name, String text) throws TemplateException {
    TemplateSet parsed = templates.with(name, text);
    try {
      Map<String, Tree> escaped = new Escaper(parsed::tree).escape(name);
      return parsed.replacing(escaped, parsed.functions().with(HtmlFunctions.all()));
    } catch (EscapeException e) {
      String place = e.place().isEmpty() ? name : e.place();
      String shown = place.isEmpty() ? "" : place + ":";
      throw new TemplateException("html/template:" + shown + " " + e.getMessage());
    }
  }
}
