package tocsin.mesh.swim;

import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// A membership update about one member.
///
/// @param address its `host:port`
/// @param incarnation raised only by the member itself, at a restart or to refute a suspicion
/// @param by the member that reports it as suspect or dead; otherwise empty
public record Claim(String name, String address, long incarnation, Standing standing, String by) {

  private static final int LONGEST = 512;

  /// Validates the fields.
  public Claim {
    if (name.isEmpty() || name.length() > LONGEST || address.length() > LONGEST) {
      throw new IllegalArgumentException("invalid length of a member's name or address");
    }
    if (!isAddress(address)) {
      throw new IllegalArgumentException("invalid member address, expected host:port");
    }
    if (by.length() > LONGEST) {
      throw new IllegalArgumentException("the reporting member's name is too long");
    }
    if (incarnation < 0 || incarnation == Long.MAX_VALUE) {
      throw new IllegalArgumentException("invalid incarnation: " + incarnation);
    }
  }

  /// Every packet has a claim, and a regular expression would take half the time of decoding it.
  private static boolean isAddress(String address) {
    int colon = address.lastIndexOf(':');
    for (int i = 0; i < address.length(); i++) {
      char c = address.charAt(i);
      if (i > colon ? c < '0' || c > '9' : c == '/' || c == ' ' || (c >= '\t' && c <= '\r')) {
        return false;
      }
    }
    int digits = address.length() - colon - 1;
    return colon > 0
        && digits >= 1
        && digits <= 5
        && Integer.parseInt(address, colon + 1, address.length(), 10) <= 0xffff;
  }

  static Claim alive(String name, String address, long incarnation) {
    return new Claim(name, address, incarnation, Standing.ALIVE, "");
  }

  /// Returns an update with the same incarnation and another status.
  Claim accused(Standing accusedOf, String accuser) {
    return new Claim(name, address, incarnation, accusedOf, accuser);
  }

  /// Whether this supersedes `known`: by a higher incarnation, or else by a later status. The order
  /// is total, so members converge whatever they receive first.
  boolean beats(Claim known) {
    return incarnation != known.incarnation
        ? incarnation > known.incarnation
        : standing.compareTo(known.standing) > 0;
  }

  void write(FieldWriter out) {
    out.text(name).text(address).number(incarnation).number(standing.code()).text(by);
  }

  static Claim read(FieldReader in) {
    return new Claim(in.text(), in.text(), in.number(), Standing.of(in.number()), in.text());
  }
}
