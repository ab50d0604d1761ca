package tocsin.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemTest {
  private static Tls trusting(Path file) {
    return new Tls(
        Optional.of(Secret.in(file)),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        false,
        List.of());
  }

  @Test
  void aClientReadsABundleAsLargeAsASystemTrustStore(@TempDir Path folder) throws Exception {
    TestCertificate.named("ca").write(folder, "ca");
    Path bundle = folder.resolve("ca.crt");
    String invalid = "# Autorité\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
    Files.writeString(
        bundle, invalid + Files.readString(bundle).repeat(400), StandardCharsets.ISO_8859_1);
    assertThat(TlsContexts.of(trusting(bundle)).getProtocol()).isEqualTo("TLS");
  }

  @Test
  void aMissingFileIsAnIoError(@TempDir Path folder) {
    assertThatThrownBy(() -> TlsContexts.of(trusting(folder.resolve("ca.crt"))))
        .isInstanceOf(IOException.class)
        .hasMessageContaining("ca.crt");
  }

  @Test
  void aClientNoticesAReplacementOfTheSameSizeAndTime(@TempDir Path folder) throws Exception {
    Path file = Files.writeString(folder.resolve("ca.crt"), "old");
    Path next = Files.writeString(folder.resolve("next.crt"), "new");
    Files.setLastModifiedTime(next, Files.getLastModifiedTime(file));
    TlsFiles before = TlsFiles.of(trusting(file));
    Files.delete(file);
    Files.move(next, file);
    assertThat(TlsFiles.of(trusting(file))).isNotEqualTo(before);
  }

  @Test
  void aFileMayHoldACertificateAndItsKey(@TempDir Path folder) throws Exception {
    TestCertificate own = TestCertificate.named("tocsin");
    own.write(folder, "tocsin");
    String both =
        "both of them\n"
            + Files.readString(folder.resolve("tocsin.key"))
            + Files.readString(folder.resolve("tocsin.crt"));
    var pem = new Pem(Optional.of(both), Optional.empty());
    assertThat(pem.certificates()).containsExactly(own.certificate());
    assertThat(pem.privateKey()).isEqualTo(own.key());
  }
}
