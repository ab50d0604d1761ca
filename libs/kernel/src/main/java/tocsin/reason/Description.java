package tocsin.reason;

/// Typed data from which a text for people is derived. Its implementations are not API.
public interface Description {
  /// The text. Its wording may change in any version, so do not parse it.
  String text();
}
