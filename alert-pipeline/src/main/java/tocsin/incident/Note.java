package tocsin.incident;

import com.google.common.collect.Lists;
import com.google.common.primitives.Longs;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.history.detail.Detail;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;

/// What a responder wrote about some alerts.
///
/// @param episode the latest start among them, so that their next incidents do not have the note
/// @param common the labels that they share, which decide the teams that may read it
public record Note(
    String by, String text, Instant at, Instant episode, Labels common, List<Fingerprint> alerts) {
  /// Sorts the alerts, and keeps each in 8 bytes.
  public Note {
    long[] bits = alerts.stream().sorted().mapToLong(Fingerprint::bits).toArray();
    alerts = Lists.transform(Longs.asList(bits), Fingerprint::new);
  }

  /// Those of some alerts that it is about.
  public Stream<Fingerprint> among(Set<Fingerprint> ids) {
    return ids.size() < alerts.size()
        ? ids.stream().filter(id -> Collections.binarySearch(alerts, id) >= 0)
        : alerts.stream().filter(ids::contains);
  }

  /// The author and the text.
  public String words() {
    return by + ": " + text;
  }

  /// Whether all its alerts belong to one team of a scope.
  public boolean isVisibleTo(Optional<Scope> scope) {
    return scope.map(own -> own.contains(common)).orElse(true);
  }

  Event event() {
    return Event.of(at, Event.Kind.NOTE, alerts, "", "", new Detail.Quote(words()));
  }
}
