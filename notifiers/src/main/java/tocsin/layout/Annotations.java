package tocsin.layout;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.notify.Notification;

/// Annotations as texts and links. Each annotation becomes one of the two.
///
/// @param texts the lines of each text by its annotation, with the summary and description first
record Annotations(SequencedMap<String, List<String>> texts, List<Link> links) {
  /// These need no name before their text.
  private static final List<String> MAIN = List.of("summary", "title", "description", "message");

  /// Every alert has these, and the message shows them once.
  static final List<String> OF_GROUP = List.of(Notification.RESPONDERS, Notification.NOTE);

  private static final List<String> RUNBOOKS =
      List.of("runbook_url", "runbook", "playbook_url", "playbook");
  private static final List<String> DASHBOARDS =
      List.of("dashboard_url", "dashboard", "grafana_url");
  private static final int MAX_LINKS = 8;
  private static final int MAX_TITLE = 40;

  /// A whole value that is an address: bare, or in the link syntax of Slack or Markdown.
  private static final Pattern ADDRESS =
      Pattern.compile("<([^|>]++)(?:\\|[^>]*+)?>|\\[[^]]*+]\\((\\S+)\\)|(\\S++)");

  static Annotations of(Labels annotations) {
    var texts = new LinkedHashMap<String, List<String>>();
    var links = new LinkedHashMap<String, Link>();
    for (String name : namesInOrder(annotations)) {
      String value = annotations.get(name).strip();
      Optional<Link> link =
          MAIN.contains(name) || links.size() == MAX_LINKS ? Optional.empty() : link(name, value);
      if (link.isPresent()) {
        links.putIfAbsent(link.get().url(), link.get());
        continue;
      }
      List<String> lines = Lines.split(MAIN.contains(name) ? value : name + ": " + value);
      if (!value.isEmpty() && !lines.isEmpty() && !texts.containsValue(lines)) {
        texts.put(name, lines);
      }
    }
    return new Annotations(texts, List.copyOf(links.values()));
  }

  /// Names that begin with two underscores are a sender's own, such as Grafana's `__orgId__`.
  private static List<String> namesInOrder(Labels annotations) {
    return Stream.of(MAIN, RUNBOOKS, DASHBOARDS, annotations.toMap().keySet())
        .flatMap(Collection::stream)
        .filter(name -> annotations.has(name) && !name.startsWith("__"))
        .filter(name -> !OF_GROUP.contains(name))
        .distinct()
        .toList();
  }

  private static Optional<Link> link(String name, String value) {
    String title = title(name);
    if (RUNBOOKS.contains(name) || DASHBOARDS.contains(name)) {
      // A template may have put a label with spaces into such an address.
      Optional<Link> whole = Link.of(title, value);
      if (whole.isPresent()) {
        return whole;
      }
    }
    var address = ADDRESS.matcher(value);
    return address.matches() ? Link.of(title, address.replaceFirst("$1$2$3")) : Optional.empty();
  }

  private static String title(String name) {
    if (RUNBOOKS.contains(name)) {
      return "Runbook";
    }
    if (DASHBOARDS.contains(name)) {
      return "Dashboard";
    }
    String words = Lines.one(name.replaceAll("_url$|[^\\p{L}\\p{N}]", " "), MAX_TITLE);
    return words.isEmpty()
        ? "Link"
        : words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
  }

  /// The addresses in these lines, each named after its host. Not every provider finds them.
  static List<Link> linksIn(List<String> lines) {
    return lines.stream()
        .flatMap(line -> Link.BARE.matcher(line).results())
        .map(MatchResult::group)
        .distinct()
        .limit(MAX_LINKS)
        .flatMap(url -> Link.of(host(url), url).stream())
        .toList();
  }

  private static String host(String url) {
    String host = url.split("[/?#]", -1)[2].replaceFirst(".*@", "");
    return Lines.cut(host.replaceAll("[^A-Za-z0-9.:-]", "-"), MAX_TITLE);
  }
}
