package tocsin.alerts;

import tocsin.labels.Fingerprint;

/// The key of one source's version of an alert.
///
/// @param bits the alert's fingerprint
/// @param source the member that received the alert; only it writes this key
public record AlertKey(long bits, String source) {
  /// The alert's fingerprint.
  public Fingerprint alert() {
    return new Fingerprint(bits);
  }
}
