package tocsin.jepsen.release.surface;

import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;

/// The build whose surface is observed: the current one, or a release that is being recorded.
///
/// @param root its checkout
record Build(Path root, String classPath) {
  static Build current() {
    return new Build(
        Path.of(System.getProperty("tocsin.root")), System.getProperty("java.class.path"));
  }

  /// A packaged checkout. Only the test classes come from the current build.
  static Build packaged(Path root) throws IOException {
    var tests = Build.class.getProtectionDomain().getCodeSource().getLocation();
    Path server = root.resolve("app/server");
    return new Build(
        root,
        String.join(
            File.pathSeparator,
            server.resolve("target/classes").toRealPath().toString(),
            server.resolve("target/lib") + "/*",
            Path.of(URI.create(tests.toString())).toString()));
  }

  /// Starts a JVM with [ProbeAgent]. It works in `directory`, which is also its home directory, and
  /// writes its output to the file `log` there. It can resolve no host but `localhost`, and has a
  /// fixed user name.
  Process start(Path directory, Class<?> main, List<String> arguments) throws IOException {
    var manifest = new Manifest();
    manifest.getMainAttributes().putValue("Manifest-Version", "1.0");
    manifest.getMainAttributes().putValue("Premain-Class", ProbeAgent.class.getName());
    Path agent = directory.resolve("agent.jar");
    new JarOutputStream(Files.newOutputStream(agent), manifest).close();
    Path hosts = Files.writeString(directory.resolve("hosts"), "127.0.0.1 localhost\n");
    var command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "@" + root.resolve("tools/jvm.options"),
                "-Xmx512m",
                "-Xmn64m",
                "-XX:TieredStopAtLevel=1",
                "-XX:-BytecodeVerificationRemote",
                "-Dtocsin.home=" + root,
                "-Djdk.net.hosts.file=" + hosts,
                "-Duser.name=USER",
                "-javaagent:" + agent + "=" + main.getSimpleName(),
                "-cp",
                classPath,
                main.getName()));
    command.addAll(arguments);
    var builder =
        new ProcessBuilder(command)
            .directory(directory.toFile())
            .redirectErrorStream(true)
            .redirectOutput(directory.resolve("log").toFile());
    builder.environment().put("HOME", directory.toString());
    return builder.start();
  }
}
