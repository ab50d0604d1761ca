package tocsin.rules.group;

/// Whether a series has late samples that no rewind has evaluated.
public enum Lateness {
  NONE,
  /// Some have just arrived, and were only a little late.
  JITTER,
  /// They were too old for jitter.
  BEHIND
}
