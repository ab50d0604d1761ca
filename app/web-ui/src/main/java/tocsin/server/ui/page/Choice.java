package tocsin.server.ui.page;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/// An option of a `select` element.
public record Choice(String name, boolean selected) {
  /// The options, including the selected one even if it is not among the names.
  public static List<Choice> of(Collection<String> names, String selected) {
    return Stream.concat(names.stream(), Stream.of(selected))
        .filter(name -> !name.isEmpty())
        .distinct()
        .map(name -> new Choice(name, name.equals(selected)))
        .toList();
  }
}
