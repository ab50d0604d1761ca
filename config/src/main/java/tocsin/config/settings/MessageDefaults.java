package tocsin.config.settings;

import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import tocsin.config.ResolvedWhenMuted;
import tocsin.labels.Quoting;
import tocsin.layout.Layout;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Mapping;
import tocsin.yaml.YamlNode.Sequence;

/// The section `messages` of `tocsin.yml`, for those who cannot put Tocsin's keys into
/// `alertmanager.yml`. It adds them before that file is read: to `global`, and to the integrations
/// of the receivers that it names. A key that the file has in that place stays.
record MessageDefaults(Map<String, YamlNode> global, Map<String, Fields> receivers) {
  public static final MessageDefaults NONE = new MessageDefaults(Map.of(), Map.of());

  public static MessageDefaults read(Fields top) {
    Fields section = top.fields("messages").orElse(null);
    if (section == null) {
      return NONE;
    }
    var receivers = new LinkedHashMap<String, Fields>();
    section
        .fields("receivers")
        .ifPresent(all ->
            all.keys()
                .forEach(name -> all.fields(name).ifPresent(found -> receivers.put(name, found))));
    boolean isValid = isValid(section);
    receivers.values().removeIf(each -> !isValid(each));
    return new MessageDefaults(isValid ? settings(section) : Map.of(), receivers);
  }

  private static boolean isValid(Fields fields) {
    int before = fields.problems().all().size();
    var _ = fields.parsed(Layout.KEY, Layout::checkName);
    var _ = fields.bool(ResolvedWhenMuted.KEY);
    fields.done("messages");
    return fields.problems().all().size() == before;
  }

  private static Map<String, YamlNode> settings(Fields fields) {
    var found = new HashMap<String, YamlNode>();
    for (String key : List.of(Layout.KEY, ResolvedWhenMuted.KEY)) {
      fields.node(key).ifPresent(node -> found.put(key, node));
    }
    return found;
  }

  public YamlNode over(YamlNode alertmanager) {
    if (!(alertmanager instanceof Mapping top)) {
      return alertmanager;
    }
    Mapping changed =
        global.isEmpty()
            ? top
            : top.with(
                "global",
                withDefaults(
                    top.find("global")
                        .filter(node -> !node.isNull())
                        .orElseGet(() ->
                            new Mapping(top.file(), top.line(), "global", new LinkedHashMap<>())),
                    global));
    var unused = new LinkedHashMap<>(receivers);
    changed =
        eachItem(
            changed,
            "receivers",
            node -> {
              Fields own = unused.remove(Fields.of(node, new Problems()).text("name", ""));
              return own != null && node instanceof Mapping receiver
                  ? receiver(receiver, own)
                  : node;
            });
    unused.forEach((name, own) ->
        own.problems()
            .add(own.node(), "undefined receiver " + Quoting.quote(name) + " used in messages"));
    return changed;
  }

  private static Mapping receiver(Mapping receiver, Fields own) {
    List<String> withLayout =
        Layout.kindsFor(own.text(Layout.KEY, "")).stream().map(kind -> kind + "_configs").toList();
    if (own.has(Layout.KEY) && Collections.disjoint(receiver.entries().keySet(), withLayout)) {
      own.problem(
          Layout.KEY,
          new Diagnostic(
              "has no effect, since the receiver has no " + String.join(" or ", withLayout),
              hasAnyLayout(receiver) ? "use " + Layout.EVERYWHERE : ""));
    }
    Mapping changed = receiver;
    for (String key : receiver.entries().keySet()) {
      Map<String, YamlNode> settings = settings(own);
      settings.keySet().removeIf(name -> name.equals(Layout.KEY) && !withLayout.contains(key));
      changed = eachItem(changed, key, integration -> withDefaults(integration, settings));
    }
    return changed;
  }

  private static boolean hasAnyLayout(Mapping receiver) {
    return Layout.kindsFor(Layout.EVERYWHERE).stream()
        .anyMatch(kind -> receiver.find(kind + "_configs").isPresent());
  }

  private static YamlNode withDefaults(YamlNode node, Map<String, YamlNode> settings) {
    if (!(node instanceof Mapping mapping)) {
      return node;
    }
    var entries = new LinkedHashMap<>(mapping.entries());
    settings.forEach(
        (key, value) -> entries.putIfAbsent(key, new YamlNode.Entry(node.line(), value)));
    return new Mapping(node.file(), node.line(), node.path(), entries);
  }

  private static Mapping eachItem(Mapping owner, String key, UnaryOperator<YamlNode> change) {
    return owner.find(key).orElse(null) instanceof Sequence list
        ? owner.with(
            key,
            new Sequence(
                list.file(), list.line(), list.path(), list.items().stream().map(change).toList()))
        : owner;
  }
}
