package tocsin.server.environment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The member and its launcher read the same CPU limit, and the launcher chooses a compiler by it.
class CpuLimitFilesTest {
  private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1 -XX:-AOTReplayTraining";

  @TempDir private Path root;

  /// The rows are a container, a pod's limit above it, a systemd unit, and no limit.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0::/                    | cpu.max=10000 100000                                           | 100
          0::/pod/app             | pod/cpu.max=25000 100000;pod/app/cpu.max=max 100000            | 250
          0::/pod/app             | pod/cpu.max=400000 100000;pod/app/cpu.max=75000 50000          | 1500
          0::/system.slice/a:b    | system.slice/a:b/cpu.max=5000 100000                           | 50
          4:cpu,cpuacct:/docker/1 | cpu/cpu.cfs_quota_us=20000;cpu/cpu.cfs_period_us=100000        | 200
          4:cpu:/a;0::/           | cpu/a/cpu.cfs_quota_us=-1;cpu/a/cpu.cfs_period_us=100000       |
          4:cpuset:/              | cpu/cpu.cfs_quota_us=20000;cpu/cpu.cfs_period_us=100000        |
          0::/                    | cpu.max=max 100000                                             |
          0::/                    | memory.max=1000                                                |
          """)
  void theLowestLimitOfTheGroupAndItsParentsCounts(String groups, String files, Integer millicores)
      throws Exception {
    create(groups, files);

    assertThat(CpuLimit.read(root))
        .isEqualTo(millicores == null ? OptionalInt.empty() : OptionalInt.of(millicores));
    assertThat(launcher("find_cpu_limit \"$0\"; printf %s \"$millicores\"", Map.of()))
        .isEqualTo(millicores == null ? "" : millicores.toString());
  }

  @ParameterizedTest
  @CsvSource({"10000, true", "24900, true", "25000, false", "max, false"})
  void onlyASmallLimitTurnsOffTheOptimizingCompiler(String quota, boolean isSmall)
      throws Exception {
    create("0::/", "cpu.max=" + quota + " 100000");

    assertThat(compiler(Map.of())).isEqualTo(isSmall ? QUICK_COMPILER : "");
  }

  @ParameterizedTest
  @CsvSource({"191, true", "192, false", "unreadable, true"})
  void aMemberWithMuchDataKeepsTheOptimizingCompiler(String usedMib, boolean isLittle)
      throws Exception {
    create("0::/", "cpu.max=10000 100000");

    assertThat(compiler(Map.of("used_mib", usedMib))).isEqualTo(isLittle ? QUICK_COMPILER : "");
  }

  @ParameterizedTest
  @ValueSource(strings = {"TOCSIN_JAVA_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"})
  void aSettingOfTheUserWins(String variable) throws Exception {
    create("0::/", "cpu.max=10000 100000");

    assertThat(compiler(Map.of(variable, "-Xmx1g -XX:TieredStopAtLevel=4"))).isEmpty();
    assertThat(compiler(Map.of(variable, "-XX:-TieredCompilation"))).isEmpty();
    assertThat(compiler(Map.of(variable, "-Xmx1g"))).isEqualTo(QUICK_COMPILER);
  }

  private void create(String groups, String files) throws IOException {
    write("proc/self/cgroup", groups.replace(';', '\n'));
    for (String file : files.split(";", -1)) {
      String[] nameAndContent = file.split("=", 2);
      write("sys/fs/cgroup/" + nameAndContent[0], nameAndContent[1]);
    }
  }

  private void write(String name, String content) throws IOException {
    Files.createDirectories(root.resolve(name).getParent());
    Files.writeString(root.resolve(name), content + "\n");
  }

  private String compiler(Map<String, String> variables) throws Exception {
    return launcher("choose_compiler \"$0\"; printf %s \"$compiler\"", variables);
  }

  private String launcher(String commands, Map<String, String> variables) throws Exception {
    var builder =
        new ProcessBuilder("sh", "-eu", "-c", ". tools/compiler.sh; " + commands, root.toString())
            .directory(Path.of(System.getProperty("tocsin.root")).toFile())
            .redirectErrorStream(true);
    builder.environment().clear();
    builder.environment().putAll(variables);
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }

  @ParameterizedTest
  @CsvSource({
    "--config.file=a.yml, true",
    "server --config.file=a.yml, true",
    "--config.file=a.yml --rules=rules.yml, false",
    "--tocsin.config tocsin.yml, false",
    "demo, false",
    "replay, false"
  })
  void beforeAFirstRunTheFlagsShowAMemberWithOnlyAlerts(String arguments, boolean hasOnlyAlerts)
      throws Exception {
    assertThat(compilerFor(arguments)).isEqualTo(hasOnlyAlerts ? QUICK_COMPILER : "");
  }

  /// The flags are a wrong guess if samples arrive, or if `tocsin.yml` names no rules.
  @Test
  void theLastRunCorrectsTheGuess() throws Exception {
    run(false);
    assertThat(compilerFor("--config.file=a.yml")).isEmpty();
    run(true);
    assertThat(compilerFor("--tocsin.config=tocsin.yml")).isEqualTo(QUICK_COMPILER);

    // A start that fails has learned nothing.
    LastAliveMarker.begin(root, () -> 0).close();
    assertThat(compilerFor("--tocsin.config=tocsin.yml")).isEqualTo(QUICK_COMPILER);
  }

  private void run(boolean hasOnlyAlerts) throws Exception {
    try (var marker = LastAliveMarker.begin(root, () -> 0)) {
      marker.judgeWorkBy(() -> hasOnlyAlerts).get();
    }
  }

  private String compilerFor(String arguments) throws Exception {
    return launcher(
        "find_work \"$0\" " + arguments + "; choose_compiler \"$0\"; printf %s \"$compiler\"",
        Map.of());
  }
}
