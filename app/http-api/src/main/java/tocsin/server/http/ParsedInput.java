package tocsin.server.http;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import tocsin.metering.RequestMemory;

/// Charges a form or a JSON body that is parsed whole, before the parser sees it. The cost depends
/// more on the number of values than on the length.
public final class ParsedInput extends FilterInputStream {
  /// The buffer that grows by doubling, the decoded text, and a message that quotes it.
  private static final long BYTE_COST = 6;

  /// A field of a form or a node of a tree, with its entry in a map.
  private static final long VALUE_COST = 160;

  /// Charges the current request for what is read from `body`.
  public ParsedInput(InputStream body) {
    super(body);
  }

  @Override
  public int read() throws IOException {
    int octet = super.read();
    RequestMemory.charge(octet < 0 ? 0 : cost(octet));
    return octet;
  }

  @Override
  public int read(byte[] into, int offset, int length) throws IOException {
    int read = super.read(into, offset, length);
    long cost = 0;
    for (int i = 0; i < read; i++) {
      cost += cost(into[offset + i]);
    }
    RequestMemory.charge(cost);
    return read;
  }

  private static long cost(int octet) {
    return octet == '&' || octet == ',' || octet == '{' || octet == '[' ? VALUE_COST : BYTE_COST;
  }
}
