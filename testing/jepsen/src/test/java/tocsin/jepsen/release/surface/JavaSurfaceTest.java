package tocsin.jepsen.release.surface;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.StringWriter;
import java.lang.module.ModuleFinder;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/// Compiles small types before and after a change. `[old=>new]` marks the text that changes.
class JavaSurfaceTest {
    private static final String CHANGE = "\\[(.*?)=>(.*?)]";
    private static final JavaCompiler COMPILER = ToolProvider.getSystemJavaCompiler();
    private static final StandardJavaFileManager FILES =
            COMPILER.getStandardFileManager(null, null, null);

    @TempDir Path directory;

    private record Source(String name, String text) {}

    private record Change(JavaSurface before, JavaSurface after) {
        void checkShapes() {
            JavaShapes.assertUnchanged(before.shapes(), after.shapes());
        }

        List<String> lostSignatures() {
            return before.api().missingFrom(after.api());
        }
    }

    @AfterAll
    static void closeFiles() throws IOException {
        FILES.close();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
record T(int a[=>, int b]) {}                             | gained: 001 b: int
record T(int a[, int b=>]) {}                             | lost: 001 b: int
record T([int a, int b=>int b, int a]) {}                 | gained: 000 b: int
record T([int=>long] a) {}                                | gained: 000 a: long
record T(Iterable<[String=>Long]> a) {}                   | gained: 000 a: Iterable<Long>
enum T {A[=>, B]}                                         | gained: 001 B
enum T {A[, B=>]}                                         | lost: 001 B
enum T {[A, B=>B, A]}                                     | gained: 000 B
[final class T=>record T()] {}                            | gained: record
[record T()=>final class T] {}                            | lost: record
[final class=>enum] T {}                                  | gained: enum
[enum=>final class] T {}                                  | lost: enum
[=>sealed] interface T {} enum A implements T {}          | gained: sealed interface
[sealed=>] interface T {} enum A implements T {}          | lost: sealed interface
sealed [abstract=>] class T {} final class A extends T {} | gained: sealed class
""")
    void aChangedShapeFails(String types, String finding) throws Exception {
        assertThatThrownBy(nested(types)::checkShapes)
                .hasMessageContainingAll(
                        "tocsin.Api$T " + finding, "`internal` package that wraps");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
[=>public record B() implements T {}]      | gained: permits tocsin.T$Cases$B
[=>private record B() implements T {}]     | gained: permits tocsin.T$Cases$B
public record B() [implements T=>] {}      | lost: permits tocsin.T$Cases$B
[=>public record B() implements Hidden {}] | that permits tocsin.T$Cases$B
public record B() [implements Hidden=>] {} | that permits tocsin.T$Cases$B
""")
    void aChangedSetOfSubtypesFails(String subtype, String finding) throws Exception {
        Change change =
                change(
                        new Source(
                                "tocsin/T",
                                """
                                package tocsin;
                                public sealed interface T {
                                    class Cases {
                                        private sealed interface Hidden extends T {}
                                        public record A() implements Hidden {}
                                        %s
                                    }
                                }
                                """
                                        .formatted(subtype)));
        assertThatThrownBy(change::checkShapes).hasMessageContaining(finding);
    }

    /// Only a named module can permit a subtype in another package.
    @Test
    void aSubtypeOfAnInternalTypeFails() throws Exception {
        Change change =
                change(
                        new Source("module-info", "module example {}"),
                        new Source(
                                "tocsin/T",
                                "package tocsin; public sealed interface T permits"
                                        + " tocsin.internal.Cases {}"),
                        new Source(
                                "tocsin/internal/Cases",
                                """
                                package tocsin.internal;
                                public sealed interface Cases extends tocsin.T {
                                    record A() implements Cases {}
                                    [=>record B() implements Cases {}]
                                }
                                """));
        assertThatThrownBy(change::checkShapes)
                .hasMessageContainingAll("tocsin.T gained", "that permits tocsin.internal.Cases$B");
    }

    @Test
    void reasonMayOnlyGrow() throws Exception {
        assertThatCode(reason("A, [=>B,] C, [=>D]")::checkShapes).doesNotThrowAnyException();
        assertThatThrownBy(reason("[A, B=>B, C, A]")::checkShapes)
                .hasMessageContaining("lost: 000 A");
        assertThatThrownBy(reason("A, [B=>C]")::checkShapes).hasMessageContaining("lost: 001 B");
        assertThatThrownBy(nested("enum Reason {A, [=>B]}")::checkShapes)
                .hasMessageContaining("gained: 001 B");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
"""
interface T { Iterable<[String=>Long]> a(); }              | a(): Iterable<String>
interface T<V [=>extends Number]> {}                       | static interface <V extends Object>
interface T { void a() [=>throws Exception]; }             | a(): void
interface T { void a() [throws Exception=>]; }             | a() throws Exception: void
class T extends [RuntimeException=>Exception] {}           | is RuntimeException
interface T [extends Cloneable=>] {}                       | is Cloneable
interface T extends Comparable<[String=>Long]> {}          | is Comparable<String>
[=>final] class T {}                                       | extensible
[=>abstract] class T {}                                    | new()
class T { protected [=>final] void a() {} }                | overridable a()
class T { [=>public final int hashCode() { return 0; }] }  | overridable hashCode()
class T { public [=>final] int a = 1; }                    | assignable a
interface T { int A = [1=>2]; }                            | constant A = 1
interface T { String A = "a"[=>.strip()]; }                | constant A = "a"
interface T { [void a();=>default void a() {}] }           | functional a()
""")
    void aChangedDeclarationLosesAnEntry(String types, String entry) throws Exception {
        assertThat(nested(types).lostSignatures()).contains("tocsin.Api$T: " + entry);
    }

    @Test
    void compatibleChangesPass() throws Exception {
        Change change =
                nested(
                        """
                        record R(int a) { [=>public R() { this(0); } public void b() {}] }
                        enum E {A [=>{}]}
                        sealed interface S permits [A, B=>B, A] {}
                        record A() implements S {}
                        record B() implements S {}
                        interface F { void a(); [=>default void b() {}] }
                        [final=>] class C { private record Hidden([=>int a]) {} }
                        [=>record Added(int a) {}]
                        """);
        assertThatCode(change::checkShapes).doesNotThrowAnyException();
        assertThat(change.lostSignatures()).isEmpty();
        assertThat(change.after().shapes().sections()).contains("tocsin.Api$Added");
    }

    @Test
    void aVersionMayChangeItsValue() throws Exception {
        Change change =
                change(
                        new Source(
                                "tocsin/version/Version",
                                """
                                package tocsin.version;
                                public interface Version { String TOCSIN = "[1=>2]"; }
                                """));
        assertThat(change.lostSignatures()).isEmpty();
        assertThat(change.after().api().entries("tocsin.version.Version"))
                .contains("constant TOCSIN = *");
    }

    private Change nested(String types) throws Exception {
        return change(
                new Source("tocsin/Api", "package tocsin; public interface Api {" + types + "}"));
    }

    private Change reason(String constants) throws Exception {
        return change(
                new Source(
                        "tocsin/reason/Reason",
                        "package tocsin.reason; public enum Reason {" + constants + "}"));
    }

    private Change change(Source... sources) throws Exception {
        return new Change(compile("$1", sources), compile("$2", sources));
    }

    private JavaSurface compile(String side, Source... sources) throws Exception {
        Path root = Files.createTempDirectory(directory, "classes");
        var paths = new ArrayList<Path>();
        for (Source source : sources) {
            Path path = root.resolve(source.name() + ".java");
            Files.createDirectories(path.getParent());
            paths.add(Files.writeString(path, source.text().replaceAll(CHANGE, side)));
        }
        FILES.setLocationFromPaths(StandardLocation.CLASS_PATH, List.of());
        var errors = new StringWriter();
        boolean compiled =
                COMPILER.getTask(
                                errors,
                                FILES,
                                null,
                                List.of("-proc:none"),
                                null,
                                FILES.getJavaFileObjectsFromPaths(paths))
                        .call();
        assertThat(compiled).as("%s", errors).isTrue();
        if (Files.exists(root.resolve("module-info.class"))) {
            ModuleLayer boot = ModuleLayer.boot();
            var modules =
                    boot.configuration()
                            .resolve(ModuleFinder.of(root), ModuleFinder.of(), List.of("example"));
            return JavaSurface.of(
                    List.of(root),
                    boot.defineModulesWithOneLoader(modules, null).findLoader("example"));
        }
        try (var loader = new URLClassLoader(new URL[] {root.toUri().toURL()}, null)) {
            return JavaSurface.of(List.of(root), loader);
        }
    }
}
