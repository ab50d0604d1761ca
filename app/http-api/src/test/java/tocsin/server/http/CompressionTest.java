package tocsin.server.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CompressionTest {
  @ParameterizedTest
  @ValueSource(strings = {"gzip", "deflate"})
  void aListingShrinksToAFifthAndIsReadBack(String encoding) throws IOException {
    byte[] listing =
        IntStream.range(0, 10_000)
            .mapToObj("{\"__name__\":\"up\",\"job\":\"node\",\"instance\":\"host-%d\"}"::formatted)
            .collect(Collectors.joining(","))
            .getBytes(UTF_8);
    var packed = new ByteArrayOutputStream();
    try (var out = Compression.of(encoding, packed)) {
      out.write(listing);
    }

    var sent = new ByteArrayInputStream(packed.toByteArray());
    var read = encoding.equals("gzip") ? new GZIPInputStream(sent) : new InflaterInputStream(sent);
    assertThat(read.readAllBytes()).isEqualTo(listing);
    assertThat(packed.size()).isLessThan(listing.length / 5);
  }
}
