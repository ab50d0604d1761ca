package tocsin.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.simulation.SimReceiver.Page;

/// Queries over the received notifications.
record Pages(List<Page> all) {
  /// Two pages with the same contents.
  record Copy(Page first, Page second) {}

  Optional<Page> first(String state) {
    return all.stream().filter(page -> page.contains(state)).findFirst();
  }

  /// The last notified state of an occurrence.
  Optional<String> lastState(Episode episode) {
    return all.reversed().stream()
        .flatMap(page -> page.alerts().stream())
        .filter(state -> state.equals(episode.begins()) || state.equals(episode.ends()))
        .findFirst();
  }

  /// Whether an occurrence was notified as firing after its resolution.
  boolean cameBack(Episode episode) {
    boolean over = false;
    for (Page page : all) {
      if (over && page.contains(episode.begins())) {
        return true;
      }
      over |= page.contains(episode.ends());
    }
    return false;
  }

  List<Copy> copies() {
    Map<String, Page> before = new HashMap<>();
    var copies = new ArrayList<Copy>();
    for (Page page : all) {
      Page first = before.putIfAbsent(page.group() + page.alerts(), page);
      if (first != null) {
        copies.add(new Copy(first, page));
      }
    }
    return copies;
  }

  @Override
  public String toString() {
    var lines = new StringBuilder();
    all.forEach(page -> lines.append('\n').append(page));
    return lines.toString();
  }
}
