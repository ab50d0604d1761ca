package tocsin.server.shadow;

import java.util.Optional;
import java.util.stream.Stream;

/// A notification that Tocsin sends on purpose, and that Alertmanager loses.
///
/// Its text is stored as the diagnosis of an [Observation], which members of earlier releases show
/// as it is. Do not change a text.
enum Difference {
  CYCLE("Tocsin sends one of the alerts that inhibit each other; Alertmanager sends none"),
  MUTE_ENDED("Tocsin notifies when a mute ends; Alertmanager waits for group_interval"),
  MUTED_RESOLUTION("Tocsin resolves a notified alert that is muted; Alertmanager does not");

  private final String text;

  Difference(String text) {
    this.text = text;
  }

  String text() {
    return text;
  }

  static Optional<Difference> of(Observation observation) {
    return Stream.of(values()).filter(each -> each.text.equals(observation.diagnosis())).findAny();
  }
}
