package tocsin.http;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Arrays;

/// An address range such as `169.254.0.0/16` or `fe80::/10`, or a single address.
public final class Cidr {
  private final byte[] network;
  private final int bits;

  private Cidr(byte[] network, int bits) {
    this.network = network;
    this.bits = bits;
  }

  /// Parses a range.
  ///
  /// @throws IllegalArgumentException if the text is invalid
  public static Cidr parse(String text) {
    int slash = text.indexOf('/');
    String address = slash < 0 ? text : text.substring(0, slash);
    byte[] bytes = literal(address);
    int all = bytes.length * Byte.SIZE;
    String length = slash < 0 ? String.valueOf(all) : text.substring(slash + 1);
    if (!length.matches("\\d{1,3}") || Integer.parseInt(length) > all) {
      throw new IllegalArgumentException(
          "expected a block of addresses such as 10.0.0.0/8, found \"" + text + "\"");
    }
    return new Cidr(bytes, Integer.parseInt(length));
  }

  /// Parses an IP address without a DNS lookup.
  static byte[] literal(String text) {
    if (!text.matches("[0-9.]+") && !text.contains(":")) {
      throw new IllegalArgumentException("expected an IP address, found \"" + text + "\"");
    }
    try {
      return InetAddress.ofLiteral(text).getAddress();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("expected an IP address, found \"" + text + "\"", e);
    }
  }

  /// Whether the range contains an address. IPv4-mapped and NAT64 addresses count as IPv4.
  public boolean contains(InetAddress address) {
    return startsWithNetwork(plain(address.getAddress()));
  }

  private boolean startsWithNetwork(byte[] bytes) {
    if (bytes.length != network.length) {
      return false;
    }
    for (int bit = 0; bit < bits; bit++) {
      int mask = 0x80 >>> (bit % Byte.SIZE);
      int at = bit / Byte.SIZE;
      if ((bytes[at] & mask) != (network[at] & mask)) {
        return false;
      }
    }
    return true;
  }

  /// Whether the range contains all addresses of another.
  public boolean includes(Cidr other) {
    return bits <= other.bits && startsWithNetwork(other.network);
  }

  private static final byte[] MAPPED = {0, 0, 0, 0, 0, 0, 0, 0, 0, 0, -1, -1};
  private static final byte[] TRANSLATED = {0, 0x64, -1, (byte) 0x9b, 0, 0, 0, 0, 0, 0, 0, 0};

  private static byte[] plain(byte[] bytes) {
    boolean embedsIpv4 =
        bytes.length == 16
            && (Arrays.equals(bytes, 0, 12, MAPPED, 0, 12)
                || Arrays.equals(bytes, 0, 12, TRANSLATED, 0, 12));
    return embedsIpv4 ? Arrays.copyOfRange(bytes, 12, 16) : bytes;
  }

  @Override
  public String toString() {
    try {
      return InetAddress.getByAddress(network).getHostAddress() + "/" + bits;
    } catch (UnknownHostException e) {
      throw new IllegalStateException("an address has 4 or 16 bytes", e);
    }
  }
}
