package tocsin.integration;

import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.TextLimit.Unit;
import tocsin.notify.Notification;

/// Renders the fields of one delivery attempt. Content that fails, is missing or is too long is
/// replaced and reported, so that the message is still sent. Only [#exact] throws. Not thread-safe.
public final class Renderer implements BoundTemplates {
  private static final TextLimit SUMMARY = new TextLimit(4_000, Unit.JSON_BYTES);

  private final Notification notification;
  private final Defaults defaults;
  private final BiConsumer<Cause, String> listener;
  private final AlertSummary summary;
  private final Markup markup;
  private final List<String> escapedTemplates;
  private @Nullable BoundTemplates words;

  /// [BoundTemplates#text] or [BoundTemplates#html].
  private interface Mode {
    String render(BoundTemplates words, String template) throws WordingException;
  }

  Renderer(Notification notification, Defaults defaults, BiConsumer<Cause, String> listener) {
    this(notification, defaults, listener, Markup.PLAIN, List.of());
  }

  private Renderer(
      Notification notification,
      Defaults defaults,
      BiConsumer<Cause, String> listener,
      Markup markup,
      List<String> escapedTemplates) {
    this.markup = markup;
    this.escapedTemplates = escapedTemplates;
    this.notification = notification;
    this.defaults = defaults;
    this.listener = listener;
    this.summary = new AlertSummary(notification, defaults.externalUrl());
  }

  /// Builds the template data on first use, because most webhooks have no templates.
  private BoundTemplates words() {
    if (words == null) {
      words = defaults.wording().about(notification);
    }
    return words;
  }

  /// A renderer for other alerts within the same attempt.
  public Renderer about(Notification other) {
    return new Renderer(other, defaults, listener, markup, escapedTemplates);
  }

  /// A renderer for the alerts of a webhook payload.
  public Renderer forPayload(WebhookBody body) {
    Renderer other = about(body.sent());
    other.words = defaults.wording().about(other.notification, body.truncated());
    return other;
  }

  /// A renderer that escapes the output of built-in templates wherever a field contains it, so that
  /// a label cannot become a mention. What users' own templates write is unchanged, and so is
  /// [#exact].
  ///
  /// The templates cannot do this themselves: they share parts, which users may redefine.
  ///
  /// @param templates their names; one that invokes another comes before it
  public Renderer escaping(Markup chat, String... templates) {
    var escaping = new Renderer(notification, defaults, listener, chat, List.of(templates));
    escaping.words = words();
    return escaping;
  }

  /// Empty if the template fails, as it does above the size limit. No field can then contain it.
  private String builtIn(Mode mode, String name) {
    try {
      return mode.render(words().builtIn(), MessageField.invoking(name));
    } catch (WordingException _) {
      return "";
    }
  }

  private String escapeBuiltIn(Mode mode, String text) {
    if (markup.escape(text).equals(text)) {
      return text;
    }
    String result = text;
    for (String name : escapedTemplates) {
      String builtIn = builtIn(mode, name);
      String escaped = markup.escape(builtIn);
      if (!escaped.equals(builtIn)) {
        result = result.replace(builtIn, escaped);
      }
    }
    return result;
  }

  /// Reports that the message differs from what was configured.
  public void report(Cause cause, String detail) {
    listener.accept(cause, detail);
  }

  /// Renders a destination or credential, for which no substitute is safe.
  public String exact(String template) throws WordingException {
    try {
      return words().text(template);
    } catch (WordingException e) {
      report(Cause.TEMPLATE_ERROR, String.valueOf(e.getMessage()));
      throw e;
    }
  }

  /// Renders a field without a default. It is empty if its template fails.
  @Override
  public String text(String template) {
    return attempt(BoundTemplates::text, words(), template, "").orElse("");
  }

  /// Renders a field, or its default if the template fails.
  public String text(MessageField field) {
    return render(BoundTemplates::text, field);
  }

  @Override
  public String html(String template) {
    return attempt(BoundTemplates::html, words(), template, "").orElse("");
  }

  /// Renders a field as HTML, or its default if the template fails.
  public String html(MessageField field) {
    return render(BoundTemplates::html, field);
  }

  /// Renders a field that has no default, or the [#summary] if the template fails.
  public String textOrSummary(String template) {
    return attempt(BoundTemplates::text, words(), template, "").orElseGet(this::summary);
  }

  /// Renders a field that must not be blank.
  public String required(MessageField field) {
    String text = text(field);
    return text.isBlank() ? replaceEmpty(BoundTemplates::text, field, markup) : text;
  }

  /// Renders an HTML field that must have visible text.
  public String requiredHtml(MessageField field) {
    String html = html(field);
    return HtmlMarkup.toText(html).isBlank()
        ? replaceEmpty(BoundTemplates::html, field, HtmlMarkup.INSTANCE)
        : html;
  }

  /// Renders a title, which is required only if the rest of the message is blank.
  public String title(MessageField field, String rest) {
    return rest.isBlank() ? required(field) : text(field);
  }

  /// The default of a field.
  public String fallback(MessageField field) {
    return fallback(BoundTemplates::text, field);
  }

  private String fallback(Mode mode, MessageField field) {
    return attempt(mode, words().builtIn(), field.fallback(), field.name() + ": ").orElse("");
  }

  private String render(Mode mode, MessageField field) {
    return attempt(mode, words(), field.template(), field.name() + ": ")
        .orElseGet(() -> fallback(mode, field));
  }

  private String replaceEmpty(Mode mode, MessageField field, Markup markup) {
    report(Cause.EMPTY_FIELD, field.name() + " rendered empty");
    String text = fallback(mode, field);
    return text.isBlank() ? summary.within(SUMMARY, markup) : text;
  }

  private Optional<String> attempt(
      Mode mode, BoundTemplates templates, String template, String prefix) {
    try {
      return Optional.of(escapeBuiltIn(mode, mode.render(templates, template)));
    } catch (WordingException e) {
      report(Cause.TEMPLATE_ERROR, prefix + e.getMessage());
      return Optional.empty();
    }
  }

  /// The status, the alert names and a link, as plain text.
  public String summary() {
    return summary.within(SUMMARY, markup);
  }

  /// Fits a plain message body into a limit.
  public String fit(String body, TextLimit limit) {
    return fit(body, limit, markup);
  }

  /// Fits a message body into a limit. A truncated body ends with the alert names and a link, which
  /// may use up to three quarters of the space.
  public String fit(String body, TextLimit limit, Markup markup) {
    if (limit.allows(body)) {
      return body;
    }
    report(
        Cause.TRUNCATED,
        "message length " + limit.length(body) + " exceeds the limit of " + limit.max());
    String footer =
        "\n\n" + summary.within(new TextLimit(limit.max() / 4 * 3, limit.unit()), markup);
    return markup.cut(body, limit.minus(footer)) + footer;
  }
}
