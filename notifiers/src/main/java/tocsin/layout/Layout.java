package tocsin.layout;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.Settings;
import tocsin.labels.Quoting;
import tocsin.notify.SendRequest;

/// The built-in layout of one integration. Thread-safe.
public final class Layout {
  /// The setting: of an integration, in `global`, and in `messages` of `tocsin.yml`.
  public static final String KEY = "layout";

  /// Turns the layout on for every integration that has one.
  public static final String EVERYWHERE = "tocsin-everywhere";

  /// Turns the layout on for one integration. As a setting for several, it keeps its released
  /// meaning: only Slack and mail.
  private static final String ON = "tocsin";

  private static final String OFF = "alertmanager";
  private static final List<String> SLACK_AND_MAIL = List.of("slack", "email");
  private static final List<String> ALL =
      List.of("slack", "email", "telegram", "discord", "msteamsv2", "pagerduty", "opsgenie");

  private final String externalUrl;
  private final Map<String, Part> replaced;
  private volatile Trends trends = Trends.NONE;

  /// What a field of the user's can replace.
  public enum Part {
    HEADING("the heading"),
    PUSH_TEXT("the push text"),
    ALERTS("the list of alerts"),
    PLAIN_TEXT("the plain text"),
    BODY("the whole body");

    private final String text;

    Part(String text) {
      this.text = text;
    }
  }

  /// @param replaced by the key of the field that the user has set
  public Layout(Settings settings, Map<String, Part> replaced) {
    this.externalUrl = settings.defaults().externalUrl();
    this.replaced = new TreeMap<>(replaced);
  }

  /// Empty if the integration has Alertmanager's messages.
  ///
  /// @param kind such as `slack`
  /// @param replaced by the key of the field that the user has set
  public static Optional<Layout> read(Settings settings, String kind, Map<String, Part> replaced) {
    String global = settings.defaults().text(KEY);
    String name =
        settings
            .fields()
            .parsed(KEY, Layout::checkName)
            .orElse(kindsFor(global).contains(kind) ? global : OFF);
    return name.equals(ON) || name.equals(EVERYWHERE)
        ? Optional.of(new Layout(settings, replaced))
        : Optional.empty();
  }

  /// Of the fields that can replace a part, those that the user has set.
  public static Map<String, Part> setIn(Settings settings, Map<String, Part> fields) {
    var set = new HashMap<>(fields);
    set.keySet().removeIf(key -> settings.fields().node(key).isEmpty());
    return set;
  }

  /// The kinds of integration to which a value applies when it is set for several.
  public static List<String> kindsFor(String name) {
    return name.equals(ON) ? SLACK_AND_MAIL : ALL;
  }

  /// Returns the name of a layout, or throws [IllegalArgumentException].
  public static String checkName(String name) {
    if (!List.of(ON, EVERYWHERE, OFF).contains(name)) {
      throw new IllegalArgumentException(
          "expected tocsin, tocsin-everywhere or alertmanager, found " + Quoting.quote(name));
    }
    return name;
  }

  /// Whether the user has set a field that replaces this part.
  public boolean isReplaced(Part part) {
    return replaced.containsValue(part);
  }

  /// For example `text replaces the list of alerts, and title the heading`.
  public Optional<String> describeReplaced() {
    var clauses = new ArrayList<String>();
    replaced.forEach(
        (key, part) -> clauses.add(key + (clauses.isEmpty() ? " replaces " : " ") + part.text));
    return clauses.isEmpty() ? Optional.empty() : Optional.of(String.join(", and ", clauses));
  }

  /// Connects it to the samples, which are opened after the configuration is read.
  public void use(Trends source) {
    trends = source;
  }

  /// The message of a request. Blocks while it waits for the trends.
  public Message compose(SendRequest request, Room room) throws InterruptedException {
    return new Composer(request, externalUrl, room).compose(trends);
  }

  /// That message without its blocks, for a text that the user writes.
  public Message frame(SendRequest request, Room room) {
    return new Composer(request, externalUrl, room).frame();
  }

  /// The message around a user's text. The alerts take the place of a text that is blank, as it is
  /// if its template has failed.
  public Message around(String ownText, SendRequest request, Room room)
      throws InterruptedException {
    return ownText.isBlank() ? compose(request, room) : frame(request, room);
  }

  /// The user's title, or else the message's headline.
  ///
  /// @param markup escapes the headline
  public String title(Message message, MessageField own, Renderer render, Markup markup) {
    String title = isReplaced(Part.HEADING) ? render.text(own) : "";
    return title.isBlank() ? markup.escape(message.headline()) : title;
  }

  /// The title of an incident: the layout's headline, unless there is no layout or the user has set
  /// the field.
  public static String incidentTitle(
      Optional<Layout> layout, SendRequest request, MessageField field, Renderer render) {
    return layout.isEmpty() || layout.get().isReplaced(Part.HEADING)
        ? render.required(field)
        : Headline.of(Entry.of(request));
  }
}
