package tocsin.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.CliRun;

final class CheckWebConfigTest {
  @TempDir private Path folder;

  private CliRun check(String text) throws IOException {
    Path file = Files.writeString(folder.resolve("web.yml"), text);
    return CliRun.of("check", "web-config", file.toString());
  }

  @Test
  void saysWhetherAMemberWouldStartWithIt() throws IOException {
    assertThat(check("http_server_config: {http2: false}").status()).isZero();
    CliRun wrong = check("tls_server_config: {cert_file: none.crt, key_file: none.key}");
    assertThat(wrong.status()).isEqualTo(1);
    assertThat(wrong.err()).contains("web.yml FAILED", "none.crt");
  }

  @Test
  void warnsOfASecondDocument() throws IOException {
    assertThat(check("{}\n---\nbearer_tokens: {}").err())
        .contains("WARNING", "more than one document");
  }
}
