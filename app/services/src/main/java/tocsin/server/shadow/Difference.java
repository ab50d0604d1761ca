package tocsin.server.shadow;

import java.util.Optional;
import java.util.stream.Stream;

/// A reason for which Tocsin notifies differently from Alertmanager on purpose.
///
/// Its text begins the stored diagnosis of an [Observation], which members of earlier releases show
/// as it is. Do not change a text.
enum Difference {
  CYCLE("Tocsin sends one of the alerts that inhibit each other; Alertmanager sends none"),
  MUTE_ENDED("Tocsin notifies when a mute ends; Alertmanager waits for group_interval"),
  MUTED_RESOLUTION("Tocsin resolves a notified alert that is muted; Alertmanager does not"),
  FORGOTTEN_INHIBITOR(
      "Tocsin keeps an alert inhibited; Alertmanager forgot one inhibitor when another resolved");

  private final String text;

  Difference(String text) {
    this.text = text;
  }

  String text() {
    return text;
  }

  static Optional<Difference> of(Observation sent) {
    return Stream.of(values()).filter(each -> sent.diagnosis().startsWith(each.text)).findAny();
  }
}
