package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The launcher, with a stand-in for Java that records each process and keeps running.
@EnabledOnOs(OS.LINUX)
class CacheTrainingTest {
  private static final String JAVA =
      """
      #!/bin/sh
      case "$*" in *AOTMode*) role=training ;; *) role=member ;; esac
      echo "$$ $(nice) $*" >>$role
      exec sleep 60
      """;

  @TempDir Path home;
  private Process member;

  @Test
  void oneProcessTrainsAtTheLowestPriorityAndEndsWithTheMember() throws Throwable {
    start("-XX:MaxRAM=2g");
    eventually(() -> assertThat(home.resolve("training")).isNotEmptyFile());
    String[] training = Files.readString(home.resolve("training")).split(" ", -1);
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

  /// The last run is a wrong guess in both cases.
  @ParameterizedTest
  @CsvSource({"alerts-only, tocsin.aot", "'', tocsin.aot.alerts"})
  void aRestartInACheckoutDoesNotWaitForASecondCache(String work, String existing)
      throws Throwable {
    Path cache = checkoutWith(existing);
    Files.writeString(create("data/alive"), "2026-03-02T09:40:05Z\n20\n" + work + "\n");

    launch("-XX:MaxRAM=2g", "--config.file=a.yml");

    eventually(() -> assertThat(home.resolve("member")).content().contains("=" + cache + " "));
    eventually(() -> assertThat(home.resolve("training")).content().contains(" 19 "));
    stop();
    eventually(() -> assertThat(cache.resolveSibling("tocsin.aot.tmp")).doesNotExist());
  }

  @Test
  void aCommandInACheckoutDoesNotWaitForASecondCache() throws Throwable {
    checkoutWith("tocsin.aot.alerts");

    // Without room, no training outlasts the command.
    launch("-XX:MaxRAM=2g -Xmx1500m", "alert");

    eventually(() -> assertThat(home.resolve("member")).exists());
  }

  private Path checkoutWith(String cache) throws IOException {
    create("app/server/target/server-1.jar");
    create("app/server/target/tocsin.aot.commands");
    return create("app/server/target/" + cache).toRealPath();
  }

  private Path create(String file) throws IOException {
    Files.createDirectories(home.resolve(file).getParent());
    return Files.createFile(home.resolve(file));
  }

  private void start(String options) throws Throwable {
    create("lib/server.jar");
    launch(options, "--config.file=a.yml");
    eventually(() -> assertThat(home.resolve("member")).exists());
  }

  private void launch(String options, String argument) throws IOException {
    Files.createDirectories(home.resolve("tools"));
    for (String file : List.of("tocsin", "tools/collector.sh", "tools/compiler.sh")) {
      Files.copy(Path.of(System.getProperty("tocsin.root"), file), home.resolve(file));
    }
    assertThat(Files.writeString(create("jre/bin/java"), JAVA).toFile().setExecutable(true))
        .isTrue();
    var builder = new ProcessBuilder("bash", "tocsin", argument).directory(home.toFile());
    builder.environment().keySet().removeIf(name -> name.startsWith("TOCSIN_"));
    builder.environment().put("TOCSIN_JAVA_OPTS", options);
    builder.environment().put("TOCSIN_NO_BUILD", "1");
    member = builder.start();
  }

  @AfterEach
  void stop() throws InterruptedException {
    member.destroyForcibly().waitFor();
  }
}
