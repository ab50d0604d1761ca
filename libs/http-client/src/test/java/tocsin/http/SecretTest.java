package tocsin.http;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

class SecretTest {
    @Test
    void aMissingFileIsReportedInWords(@TempDir Path folder) {
        Path file = folder.resolve("token");

        assertThatThrownBy(Secret.in(file)::reveal)
                .hasMessage("cannot read the secret file " + file + ": no such file or directory");
    }
}
