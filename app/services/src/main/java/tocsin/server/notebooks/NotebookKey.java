package tocsin.server.notebooks;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Scope;

/// The key of a notebook in the replicated map: its ID, followed by its scope if it has one. The
/// values keep their format, so older releases can still read the map.
///
/// @param scope empty if only unconfined users see it
public record NotebookKey(String id, Optional<Scope> scope) {
  static NotebookKey parse(String key) {
    List<String> parts =
        Splitter.on('&').splitToStream(key).map(part -> URLDecoder.decode(part, UTF_8)).toList();
    return new NotebookKey(
        parts.getFirst(),
        parts.size() < 3
            ? Optional.empty()
            : Optional.of(new Scope(parts.get(1), parts.subList(2, parts.size()))));
  }

  /// Such as `ID&namespace&cart&shop`.
  public String text() {
    return Stream.concat(
            Stream.of(id),
            scope.stream()
                .flatMap(own -> Stream.concat(Stream.of(own.label()), own.values().stream())))
        .map(part -> URLEncoder.encode(part, UTF_8))
        .collect(Collectors.joining("&"));
  }

  /// Whether a user with this scope, or without one, may use the notebook.
  public boolean isWithin(Optional<Scope> user) {
    return user.map(own -> scope.filter(own::includes).isPresent()).orElse(true);
  }
}
