package tocsin.server.cli.kubernetes;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleFile;
import tocsin.server.kubernetes.ObjectRef;
import tocsin.yaml.Problems;

/// Keeps one rule file for each object. An invalid object keeps its last valid file, so that it
/// cannot block the server's reloads. Other files in the directory are left alone.
record RuleDirectory(Path directory, ExpressionSyntax syntax, PrintStream log) {
  /// Writes changed files and deletes those without an object.
  ///
  /// @return whether all objects were valid
  boolean update(Map<String, String> specs) throws IOException {
    Files.createDirectories(directory);
    var current = new HashSet<Path>();
    boolean valid = true;
    for (var spec : specs.entrySet()) {
      Path file = directory.resolve(ObjectRef.ruleFileName(spec.getKey()));
      current.add(file);
      if (!Files.exists(file) || !Files.readString(file).equals(spec.getValue())) {
        valid &= writeIfValid(spec.getKey(), spec.getValue(), file);
      }
    }
    deleteExcept(current);
    return valid;
  }

  private boolean writeIfValid(String object, String spec, Path file) throws IOException {
    var problems = new Problems();
    RuleFile.read(object, spec, syntax, problems);
    if (!problems.isEmpty()) {
      log.println("Skipped an invalid PrometheusRule: " + problems.report());
      return false;
    }
    Path temporary = directory.resolve(".sync-rules.tmp");
    Files.writeString(
        temporary,
        spec,
        StandardOpenOption.CREATE,
        StandardOpenOption.TRUNCATE_EXISTING,
        StandardOpenOption.SYNC);
    Files.move(temporary, file, StandardCopyOption.ATOMIC_MOVE);
    log.println("Wrote " + file);
    return true;
  }

  private void deleteExcept(Set<Path> current) throws IOException {
    try (var files = Files.newDirectoryStream(directory, "*" + ObjectRef.RULE_FILE_SUFFIX)) {
      for (Path file : files) {
        if (!current.contains(file)) {
          Files.delete(file);
          log.println("Deleted " + file);
        }
      }
    }
  }
}
