package tocsin.server.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.server.cli.Cli;

class KubernetesCommandsTest {
  @ParameterizedTest
  @ValueSource(strings = {"sync", "check", "convert", "sync-rules"})
  void everySubcommandIsListedAndHasHelp(String name) {
    assertThat(Cli.has("kubernetes")).isTrue();
    assertThat(Cli.definition("tocsin").getUsageMessage()).contains("  kubernetes " + name + " ");
    for (String flag : new String[] {"--help", "-h"}) {
      CommandRun run = CommandRun.of("kubernetes", name, flag);
      assertThat(run.out()).startsWith("Usage: tocsin kubernetes " + name + " ");
      assertThat(run.err()).isEmpty();
      assertThat(run.status()).isZero();
    }
  }
}
