package tocsin.storage.chunk;

/// The counter reset header of a histogram chunk, which relates it to the previous chunk.
public enum ResetHeader {
  /// Not known.
  UNKNOWN(0b00),
  /// There was no counter reset.
  NOT_RESET(0b01),
  /// The first sample follows a counter reset.
  RESET(0b10),
  /// Gauge histograms, which have no resets.
  GAUGE(0b11);

  private final int bits;

  ResetHeader(int bits) {
    this.bits = bits;
  }

  int flags() {
    return bits << 6;
  }

  static ResetHeader of(int flags) {
    return values()[(flags >>> 6) & 0b11];
  }
}
