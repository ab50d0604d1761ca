package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The launcher of a package, with a stand-in for Java that records each process and keeps running.
@EnabledOnOs(OS.LINUX)
class CacheTrainingTest {
  private static final String JAVA =
      """
      #!/bin/sh
      case "$*" in *AOTMode*) role=training ;; *) role=member ;; esac
      echo "$$ $(nice)" >>$role
      exec sleep 60
      """;

  @TempDir Path home;
  private Process member;

  @Test
  void oneProcessTrainsAtTheLowestPriorityAndEndsWithTheMember() throws Throwable {
    start("-XX:MaxRAM=2g");
    eventually(() -> assertThat(home.resolve("training")).isNotEmptyFile());
    String[] training = Files.readString(home.resolve("training")).strip().split(" ");
    assertThat(training[1]).isEqualTo("19");

    stop();

    eventually(() -> assertThat(ProcessHandle.of(Long.parseLong(training[0]))).isEmpty());
    eventually(() -> assertThat(home.resolve("tocsin.aot.tmp")).doesNotExist());
    assertThat(Files.readAllLines(home.resolve("training"))).hasSize(1);
    assertThat(home.resolve("tocsin.aot")).doesNotExist();
  }

  @ParameterizedTest
  @ValueSource(strings = {"-XX:MaxRAM=512m", "-XX:MaxRAM=2g -Xmx1500m"})
  void nothingTrainsWithoutRoomBesideTheMember(String options) throws Throwable {
    start(options);

    assertThat(home.resolve("tocsin.aot.lock")).doesNotExist();
  }

  private void start(String options) throws Throwable {
    for (String directory : List.of("tools", "lib", "jre/bin")) {
      Files.createDirectories(home.resolve(directory));
    }
    for (String file : List.of("tocsin", "tools/collector.sh", "tools/compiler.sh")) {
      Files.copy(Path.of(System.getProperty("tocsin.root"), file), home.resolve(file));
    }
    Files.createFile(home.resolve("lib/server.jar"));
    assertThat(Files.writeString(home.resolve("jre/bin/java"), JAVA).toFile().setExecutable(true))
        .isTrue();
    var builder =
        new ProcessBuilder("bash", "tocsin", "--config.file=a.yml").directory(home.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("TOCSIN_"));
    builder.environment().put("TOCSIN_JAVA_OPTS", options);
    member = builder.start();
    eventually(() -> assertThat(home.resolve("member")).exists());
  }

  @AfterEach
  void stop() throws InterruptedException {
    member.destroyForcibly().waitFor();
  }
}
