package tocsin.server.cli.config;

import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import tocsin.labels.Quoting;
import tocsin.layout.Layout;
import tocsin.layout.MessageProvider;
import tocsin.notify.Integration;
import tocsin.notify.Receiver;
import tocsin.problem.Problem;

/// Says which of the user's fields replace parts of the built-in layout. That is often intended, so
/// these are no warnings.
final class LayoutNotes {
  private LayoutNotes() {}

  /// One line for all receivers that set the same fields.
  static List<String> of(List<Receiver> receivers) {
    var names =
        new TreeMap<Replacement, Set<String>>(
            Comparator.comparing(Replacement::kind).thenComparing(Replacement::text));
    for (Receiver receiver : receivers) {
      for (Integration each : receiver.integrations()) {
        MessageProvider.of(each.notifier())
            .flatMap(MessageProvider::layout)
            .flatMap(Layout::describeReplaced)
            .ifPresent(text ->
                names
                    .computeIfAbsent(new Replacement(each.name(), text), _ -> new TreeSet<>())
                    .add(Quoting.quote(receiver.name())));
      }
    }
    return names.entrySet().stream()
        .map(each ->
            "The layout is on, but in %s_configs of %s, %s"
                .formatted(
                    each.getKey().kind(),
                    Problem.names(each.getValue().stream()),
                    each.getKey().text()))
        .toList();
  }

  private record Replacement(String kind, String text) {}
}
