package tocsin.config.alertmanager;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import tocsin.config.ResolvedWhenMuted;
import tocsin.integration.Defaults;
import tocsin.integration.IntegrationKind;
import tocsin.labels.Labels;
import tocsin.notifier.Integrations;
import tocsin.notify.Integration;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.plan.MuteAction;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// Reads `receivers`.
final class ReceiverReader {
  private static final int SIXTEEN_BITS = 0xffff;

  private final BiFunction<IntegrationKind, Fields, Notifier> notifiers;

  /// A hash of the settings that all integrations share.
  private final int global;

  private final ResolvedWhenMuted muted;

  public ReceiverReader(Defaults defaults, Fields top) {
    this((kind, fields) -> kind.read(fields, defaults), top);
  }

  /// @param notifiers reads an integration with what it inherits
  public ReceiverReader(BiFunction<IntegrationKind, Fields, Notifier> notifiers, Fields top) {
    this.notifiers = notifiers;
    this.muted = ResolvedWhenMuted.of(top);
    this.global = top.node("global").map(ReceiverReader::hash).orElse(0);
  }

  public List<Receiver> read(Fields top) {
    var receivers = new ArrayList<Receiver>();
    Map<String, YamlNode> names = new HashMap<>();
    for (YamlNode item : top.items("receivers")) {
      Fields fields = Fields.of(item, top.problems());
      String name = fields.text("name", "");
      YamlNode first = names.putIfAbsent(name, item);
      if (name.isEmpty()) {
        top.problems().add(item, "missing name in receiver");
      } else if (first != null) {
        String other =
            first.file().equals(item.file())
                ? ""
                : "; it is also defined at " + first.file() + ":" + first.line();
        fields.problem("name", "notification config name \"" + name + "\" is not unique" + other);
      }
      receivers.add(new Receiver(name, labels(fields, name), integrations(fields)));
      fields.done("receiver");
    }
    return receivers;
  }

  private static Labels labels(Fields fields, String name) {
    Map<String, String> labels = fields.textMap("labels");
    String own = labels.getOrDefault("name", name);
    if (!own.equals(name)) {
      fields.problem(
          "labels",
          "receiver label \"name\" must match receiver name \"%s\", got \"%s\""
              .formatted(name, own));
    }
    return Labels.of(labels);
  }

  private List<Integration> integrations(Fields fields) {
    var all = new ArrayList<Integration>();
    for (IntegrationKind kind : Integrations.KINDS) {
      int index = 0;
      for (YamlNode item : fields.items(kind.name() + "_configs")) {
        if (item instanceof YamlNode.Scalar scalar && scalar.isNull()) {
          fields.problems().add(item, "missing " + kind.name() + " config");
        } else {
          integration(kind, index++, Fields.of(item, fields.problems()), all);
        }
      }
    }
    return all;
  }

  private void integration(IntegrationKind kind, int index, Fields fields, List<Integration> all) {
    if (kind.name().equals("telegram")) {
      checkChatId(fields);
    }
    boolean sendResolved = fields.bool("send_resolved").orElse(kind.sendsResolved());
    MuteAction muteAction = muted.read(kind, fields, sendResolved);
    try {
      Notifier notifier = notifiers.apply(kind, fields);
      all.add(
          new Integration(
              kind.name(),
              index,
              sendResolved,
              kind.closesIncidents(),
              muteAction,
              number(31 * global + hash(fields.node())),
              notifier));
    } catch (IllegalArgumentException e) {
      fields.problems().add(fields.node(), String.valueOf(e.getMessage()));
    }
  }

  /// Shortens a hash, so that it reveals no secret.
  private static int number(int hash) {
    return 1 + ((hash ^ hash >>> 16) & SIXTEEN_BITS);
  }

  private static int hash(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar scalar -> scalar.text().hashCode();
      case YamlNode.Sequence sequence ->
          sequence.items().stream()
              .mapToInt(ReceiverReader::hash)
              .reduce(1, (all, each) -> 31 * all + each);
      case YamlNode.Mapping mapping ->
          mapping.entries().entrySet().stream()
              .mapToInt(each -> each.getKey().hashCode() ^ 31 * hash(each.getValue().value()))
              .sum();
    };
  }

  private static void checkChatId(Fields telegram) {
    // The integration's own reader reports a malformed number.
    boolean isZero =
        Fields.of(telegram.node(), new Problems()).integer("chat_id").equals(Optional.of(0L));
    if (isZero && telegram.node("chat_id_file").isEmpty()) {
      telegram
          .problems()
          .tolerate(
              telegram.node(),
              Diagnostic.of("missing chat_id or chat_id_file on telegram_config: 0 is not a chat"));
    }
  }
}
