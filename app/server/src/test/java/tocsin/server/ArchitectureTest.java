package tocsin.server;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Checks the dependencies between modules and packages, and that time and randomness are injected.
class ArchitectureTest {
  private static final JavaClasses CLASSES =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .withImportOption(
              location -> !location.contains("-tests.jar") && !location.contains("/testkit/"))
          .importPackages("tocsin");

  /// Packages that create loops, threads or sockets, and the application itself.
  private static final List<String> MAY_READ_THE_CLOCK =
      List.of(
          "tocsin.loop",
          "tocsin.server",
          "tocsin.durable",
          "tocsin.mesh.atomix",
          "tocsin.mesh.wire",
          "tocsin.http");

  /// Packages that may measure elapsed time, for metrics and timeouts only.
  private static final List<String> MAY_MEASURE =
      List.of("tocsin.promql.eval", "tocsin.storage", "tocsin.gotemplate", "tocsin.metering");

  /// Exceptions to [#MAY_MEASURE], whose timeouts are part of a protocol.
  private static final List<String> RUN_IN_VIRTUAL_TIME =
      List.of("tocsin.storage.replication", "tocsin.storage.ha");

  private static final List<String> MAY_CREATE_RANDOMNESS =
      List.of("tocsin.server", "tocsin.mesh.atomix");

  private static final Map<String, Set<String>> CLOCK =
      Map.of(
          "java.time.Instant", Set.of("now"),
          "java.time.LocalTime", Set.of("now"),
          "java.time.ZonedDateTime", Set.of("now"),
          "java.time.Clock", Set.of("systemUTC", "systemDefaultZone", "system"),
          "java.lang.System", Set.of("currentTimeMillis", "nanoTime"),
          "java.lang.Thread", Set.of("sleep"));

  private static final Map<String, Set<String>> RANDOMNESS =
      Map.of(
          "java.util.UUID", Set.of("randomUUID"),
          "java.lang.Math", Set.of("random"),
          "java.util.concurrent.ThreadLocalRandom", Set.of("current"));

  private static final Map<String, Set<String>> REAL_WORLD =
      Map.of(
          "java.lang.Thread", Set.of("<init>", "ofPlatform", "ofVirtual", "startVirtualThread"),
          "java.time.InstantSource", Set.of("system"),
          "tocsin.loop.BlockingScheduler", Set.of("onPlatformThreads"));

  private static final Pattern REAL_TYPES =
      Pattern.compile(
          String.join(
              "|",
              "java\\.net\\..*(Socket|InetAddress).*",
              "java\\.nio\\.channels\\..*Socket.*",
              "java\\.util\\.concurrent\\.(Executors|.*ThreadPoolExecutor|ForkJoinPool)",
              "java\\.(util\\.Random|security\\.SecureRandom|lang\\.Runtime)",
              "tocsin\\.(loop\\.LoopThread|durable\\.DiskThread|http\\..*|mesh\\.atomix\\..*)"));

  @Test
  void timeIsInjected() {
    var found = new TreeSet<String>();
    for (JavaClass type : CLASSES) {
      boolean measures = isIn(type, MAY_MEASURE) && !isIn(type, RUN_IN_VIRTUAL_TIME);
      if (isIn(type, MAY_READ_THE_CLOCK)) {
        continue;
      }
      for (JavaAccess<?> access : type.getAccessesFromSelf()) {
        if (is(access, CLOCK) && !(measures && access.getName().equals("nanoTime"))) {
          found.add(access.getDescription());
        }
      }
    }
    assertThat(found).isEmpty();
  }

  @Test
  void randomnessIsInjected() {
    var found = new TreeSet<String>();
    for (JavaClass type : CLASSES) {
      for (JavaAccess<?> access : type.getAccessesFromSelf()) {
        boolean unseeded =
            access.getTargetOwner().getName().equals("java.util.Random")
                && access.getDescription().contains("<init>()");
        if (!isIn(type, MAY_CREATE_RANDOMNESS) && (unseeded || is(access, RANDOMNESS))) {
          found.add(access.getDescription());
        }
      }
    }
    assertThat(found).isEmpty();
  }

  /// The simulation can run a member only if all of these come from its environment.
  @Test
  void theMemberHasNoThreadsSocketsClockOrRandomnessOfItsOwn() {
    var found = new TreeSet<String>();
    int checked = 0;
    for (JavaClass type : CLASSES) {
      if (!moduleOf(type).equals("member")) {
        continue;
      }
      checked++;
      for (JavaAccess<?> access : type.getAccessesFromSelf()) {
        if (is(access, CLOCK)
            || is(access, RANDOMNESS)
            || is(access, REAL_WORLD)
            || REAL_TYPES.matcher(access.getTargetOwner().getName()).matches()
            || access.getTarget().getFullName().contains("java.util.concurrent.TimeUnit")) {
          found.add(access.getDescription());
        }
      }
    }
    assertThat(found).isEmpty();
    assertThat(checked).isGreaterThan(30);
  }

  private static String moduleOf(JavaClass type) {
    String location = type.getSource().orElseThrow().getUri().toString();
    return location.replaceFirst(".*/([^/]+)/target/.*", "$1");
  }

  @Test
  void noPackageHasAVagueName() {
    var found = new TreeSet<String>();
    Set<String> vague =
        Set.of("internal", "util", "utils", "common", "impl", "core", "manager", "misc");
    for (JavaClass type : CLASSES) {
      for (String part : type.getPackageName().split("\\.", -1)) {
        if (vague.contains(part)) {
          found.add(type.getPackageName());
        }
      }
    }
    assertThat(found).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "tocsin.late, LateAlerts",
    "tocsin.rules.backlog, Arrivals Backlogs",
    "tocsin.rules.rewind, Rewinder RewindableGroup"
  })
  void lateDataIsUsedOnlyThroughItsEntryClasses(String layer, String entries) {
    var used = new TreeSet<String>();
    for (JavaClass type : CLASSES) {
      if (!isIn(type, List.of(layer))) {
        type.getDirectDependenciesFromSelf().stream()
            .map(Dependency::getTargetClass)
            .filter(target -> isIn(target, List.of(layer)))
            .forEach(
                target -> used.add(target.getName().substring(layer.length() + 1).split("\\$")[0]));
      }
    }
    assertThat(used).containsExactlyInAnyOrder(entries.split(" "));
  }

  @Test
  void packagesHaveNoCycles() {
    slices().matching("tocsin.(**)").should().beFreeOfCycles().check(CLASSES);
  }

  @Test
  void everyDependencyIsInTheTable() throws IOException {
    AllowedDependencies table = AllowedDependencies.read();
    var violations = new TreeMap<String, String>();
    for (JavaClass type : CLASSES) {
      for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
        String from = type.getPackageName();
        String to = dependency.getTargetClass().getPackageName();
        if (to.startsWith("tocsin.") && !table.allows(from, to)) {
          violations.putIfAbsent(from + " -> " + to, dependency.getDescription());
        }
      }
    }
    assertThat(violations).as("not in %s", AllowedDependencies.FILE).isEmpty();
  }

  @Test
  void theTableListsEveryPackageUnderItsModule() throws IOException {
    var actual = new TreeSet<String>();
    for (JavaClass type : CLASSES) {
      actual.add(moduleOf(type) + " " + type.getPackageName());
    }
    assertThat(AllowedDependencies.read().moduleOfPackage().entrySet())
        .map(row -> row.getValue() + " " + row.getKey())
        .containsExactlyInAnyOrderElementsOf(actual);
  }

  @Test
  void thereIsSomethingToCheck() {
    assertThat(CLASSES.size()).isGreaterThan(300);
    assertThat(CLASSES.contain("tocsin.mesh.Mesh")).isTrue();
    assertThat(CLASSES.contain("tocsin.dispatch.Dispatcher")).isTrue();
    assertThat(CLASSES.contain("tocsin.rules.schedule.RuleManager")).isTrue();
  }

  private static boolean is(JavaAccess<?> access, Map<String, Set<String>> forbidden) {
    return forbidden
        .getOrDefault(access.getTargetOwner().getName(), Set.of())
        .contains(access.getName());
  }

  private static boolean isIn(JavaClass type, List<String> packages) {
    String name = type.getPackageName();
    return packages.stream().anyMatch(each -> name.equals(each) || name.startsWith(each + "."));
  }
}
