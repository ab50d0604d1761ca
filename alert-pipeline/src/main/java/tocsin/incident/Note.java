package tocsin.incident;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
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
