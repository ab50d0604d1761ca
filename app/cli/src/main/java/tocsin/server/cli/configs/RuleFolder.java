package tocsin.server.cli.configs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.config.rules.RuleVariables;
import tocsin.files.FileErrors;
import tocsin.files.TextFiles;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.cli.command.CommandException;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.GroupYaml;
import tocsin.server.configs.Tenant;
import tocsin.server.configs.Upload;
import tocsin.server.configs.YamlPrinter;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Reads the rule files in a folder and below it. A file's namespace is its key `namespace`, or
/// else its path in the folder without the extension.
final class RuleFolder {
  private static final Pattern EXTENSION = Pattern.compile("(?i)\\.ya?ml$");

  private final Path folder;
  private final ExpressionSyntax syntax;
  private final Consumer<String> warnings;
  private final Problems problems = new Problems();
  private final SortedMap<GroupName, String> groups = new TreeMap<>();

  private RuleFolder(Path folder, ExpressionSyntax syntax, Consumer<String> warnings) {
    this.folder = folder;
    this.syntax = syntax;
    this.warnings = warnings;
  }

  /// The groups in their canonical form.
  ///
  /// @throws CommandException if any file is invalid or there is no group, because what is missing
  ///   would be deleted
  static SortedMap<GroupName, String> read(
      Path folder, ExpressionSyntax syntax, Consumer<String> warnings) {
    if (!Files.isDirectory(folder) || folder.toString().isEmpty()) {
      throw new CommandException("'" + folder + "' is not a folder");
    }
    var reader = new RuleFolder(folder, syntax, warnings);
    try (Stream<Path> paths = Files.walk(folder, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : paths.filter(reader::isRuleFile).sorted().toList()) {
        reader.add(file, TextFiles.read(file));
      }
    } catch (UncheckedIOException e) {
      throw new CommandException("cannot read " + e.getMessage());
    } catch (IOException e) {
      throw new CommandException("cannot read " + FileErrors.describe(e));
    }
    if (!reader.problems.isEmpty()) {
      throw new CommandException(reader.problems.report().strip());
    }
    if (reader.groups.isEmpty()) {
      throw new CommandException(folder + " has no rule groups in files that end in .yml or .yaml");
    }
    return reader.groups;
  }

  /// Hidden files and folders, such as `.github`, are left out.
  private boolean isRuleFile(Path path) {
    String name = "/" + folder.relativize(path);
    return EXTENSION.matcher(name).find() && !name.contains("/.") && !Files.isDirectory(path);
  }

  private void add(Path file, String text) {
    var own = new Problems();
    List<YamlNode> documents = YamlReader.read(file.toString(), text, _ -> true, own);
    String fromPath = EXTENSION.matcher(folder.relativize(file).toString()).replaceFirst("");
    for (YamlNode document : documents) {
      Fields top = Fields.of(document, own);
      String namespace = top.text("namespace", fromPath);
      top.items("groups").stream()
          .filter(group -> !group.isNull())
          .forEach(group -> add(namespace, group, own));
      top.done("a rule file");
    }
    if (own.isEmpty()) {
      // Unlike the server's errors, these have the lines of the file.
      List<RuleGroupSpec> parsed = RuleFile.read(file.toString(), text, syntax, own);
      RuleVariables.unexpanded(parsed).ifPresent(each -> warnings.accept(file + ": " + each));
    }
    own.all().forEach(problems::add);
    if (own.isEmpty() && documents.size() > 1) {
      own.warnings().forEach(problems::add);
    }
  }

  private void add(String namespace, YamlNode group, Problems own) {
    var name = new GroupName(namespace, Fields.of(group, own).text("name", ""));
    String text = YamlPrinter.print(GroupYaml.tree(group));
    try {
      var _ =
          Upload.groupKey(
              Tenant.DEFAULT,
              DocumentKey.group(Tenant.DEFAULT, namespace, name.group()).namespace(),
              text);
    } catch (ConfigException e) {
      own.add(group, e.reason());
    }
    if (groups.put(name, text) != null) {
      own.add(group, "the group " + name + " is defined twice");
    }
  }
}
