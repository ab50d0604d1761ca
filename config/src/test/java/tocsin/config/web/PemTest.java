package tocsin.config.web;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tocsin.http.PrivateKeys;
import tocsin.http.TestCertificate;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

class PemTest {
    @Test
    void aFileMayHoldACertificateAndItsKey(@TempDir Path folder) throws Exception {
        TestCertificate own = TestCertificate.named(folder, "tocsin");
        own.write(folder, "tocsin");
        String both =
                "both of them\n"
                        + Files.readString(folder.resolve("tocsin.key"))
                        + Files.readString(folder.resolve("tocsin.crt"));
        var pem = new Pem(Optional.of(both), Optional.empty());
        assertThat(pem.certificates()).containsExactly(own.certificate());
        assertThat(PrivateKeys.of(pem.read())).isEqualTo(own.key());
    }
}
