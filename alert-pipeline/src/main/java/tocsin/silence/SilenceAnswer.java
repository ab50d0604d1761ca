package tocsin.silence;

/// The result of a request to create or update a silence.
public sealed interface SilenceAnswer {
  /// Stored under this ID, which is new unless the silence could be updated in place.
  record Stored(String id) implements SilenceAnswer {}

  /// No silence has the requested ID.
  record Unknown() implements SilenceAnswer {}

  /// The request is invalid. The reason has Alertmanager's wording.
  record Invalid(String reason) implements SilenceAnswer {}
}
