package tocsin.email;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Seeded.forAll;

import jakarta.mail.internet.MimeUtility;
import java.io.UnsupportedEncodingException;
import org.junit.jupiter.api.Test;

final class HeaderTextTest {
  @Test
  void encodingRoundTripsAndAddsNoHeader() {
    forAll(500, draw -> draw.text(255), HeaderTextTest::assertRoundTrips);
  }

  private static void assertRoundTrips(String value) throws UnsupportedEncodingException {
    String encoded = HeaderText.encode("Subject", value);
    assertThat(encoded).doesNotMatch("(?s).*\\r\\n[^ ].*").doesNotMatch("(?s).*[^\\r]\\n.*");
    if (encoded.startsWith("=?")) {
      assertThat(MimeUtility.decodeText(encoded)).isEqualTo(value);
      assertThat(encoded.lines()).allMatch(line -> line.length() <= 76);
    } else {
      assertThat(MimeUtility.unfold(encoded)).isEqualTo(value.stripTrailing());
    }
  }
}
