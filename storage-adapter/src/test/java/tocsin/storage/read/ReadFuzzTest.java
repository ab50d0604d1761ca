package tocsin.storage.read;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.source.CancellationCheck;
import tocsin.storage.Mutants;
import tocsin.storage.chunk.OpenXor;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.remote.Transport;

/// Corrupted remote-read requests and responses.
class ReadFuzzTest {
  private static final int MOST = 100_000;

  @Test
  void aCorruptRequestIsDecodedOrRejected() {
    var matchers =
        List.of(
            Matcher.equal("__name__", "m"),
            Matcher.promql(MatchType.NOT_MATCHES, "n", "(a|b)+c{2,3}"));
    var request =
        new ReadRequest(List.of(new ReadRequest.Query(-5, 99_000, matchers)), List.of(1, 0));
    assertThat(Mutants.refused(request.toBytes(), ReadRequest::read)).isPositive();
  }

  private static ProtoOut label(String name, String value) {
    return new ProtoOut(32).text(1, name).text(2, value);
  }

  @Test
  void aCorruptResponseIsDecodedOrRejected() {
    var histogram =
        new ProtoOut(64)
            .varint(1, 3)
            .f64(3, 1.5)
            .varint(6, 1)
            .message(11, new ProtoOut(8).varint(1, 0).varint(2, 2))
            .bytes(12, new byte[] {2, 0})
            .varint(15, 2000);
    var series =
        new ProtoOut(64)
            .message(1, label("__name__", "m"))
            .message(1, label("ä", "ö"))
            .message(2, new ProtoOut(16).f64(1, 1.5).varint(2, 1000))
            .message(4, histogram);
    byte[] plain = new ProtoOut(64).message(1, new ProtoOut(64).message(1, series)).toBytes();
    // Corrupts both the message and its compressed form.
    int below =
        Mutants.refused(
            plain,
            bytes ->
                ReadAnswer.read(
                    "application/x-protobuf",
                    Transport.packed(bytes),
                    MOST,
                    CancellationCheck.ENDLESS));
    int within =
        Mutants.refused(
            Transport.packed(plain),
            bytes ->
                ReadAnswer.read("application/x-protobuf", bytes, MOST, CancellationCheck.ENDLESS));
    assertThat(below).isPositive();
    assertThat(within).isPositive();
  }

  @Test
  void aCorruptFrameIsDecodedOrRejected() throws Exception {
    var chunk = new OpenXor();
    for (int i = 0; i < 30; i++) {
      chunk.append(1000L * i, Double.doubleToRawLongBits(i / 3.0));
    }
    var one =
        new ProtoOut(64).varint(1, 0).varint(2, 29_000).varint(3, 1).bytes(4, chunk.seal().data());
    var series = new ProtoOut(64).message(1, label("__name__", "m")).message(2, one);
    byte[] frame = new ProtoOut(64).message(1, series).toBytes();
    int refused =
        Mutants.refused(
            frame,
            bytes -> {
              var out = new ByteOut(bytes.length + 16).uvarint(bytes.length);
              out.u32(ByteOut.crc(bytes, 0, bytes.length)).raw(bytes);
              ReadAnswer.read(
                  "application/x-streamed-protobuf",
                  out.toBytes(),
                  MOST,
                  CancellationCheck.ENDLESS);
            });
    assertThat(refused).isPositive();
  }
}
