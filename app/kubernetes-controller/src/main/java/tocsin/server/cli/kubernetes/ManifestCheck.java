package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.rules.Features;
import tocsin.server.cli.rules.RuleSyntax;
import tocsin.server.files.JoinedFiles;
import tocsin.server.kubernetes.ObjectDocument;
import tocsin.server.teams.CompiledDocument;
import tocsin.server.teams.TeamConfigs;
import tocsin.server.teams.TeamDocument;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// Converts manifests, and validates them with the code that the server uses.
final class ManifestCheck {
  private static final String EMPTY_BASE = "{route: {receiver: none}, receivers: [{name: none}]}";

  @Parameters(
      arity = "1..*",
      paramLabel = "PATH",
      description = "Manifest files, directories of them, or - for standard input.")
  List<Path> paths = List.of();

  @Option(
      names = "--namespace",
      description = "The namespace of manifests that have none (default: default).")
  String namespace = "default";

  @Option(
      names = "--config.file",
      paramLabel = "FILE",
      description = "The server's alertmanager.yml, whose global settings receivers inherit.")
  @Nullable Path base;

  @Option(
      names = "--tocsin.config",
      paramLabel = "FILE",
      description = "The server's tocsin.yml, for the limits and rights of teams.")
  @Nullable Path tocsin;

  @Mixin Conversion conversion = new Conversion();

  /// The documents that have passed, which count for the limits of the next. Prints the verdict on
  /// each object.
  ///
  /// @throws CommandException if any is invalid
  List<ObjectDocument> run(Globals globals, boolean withSecrets) throws IOException {
    conversion.checkFlags();
    List<ObjectDocument> objects =
        convert(
            Manifests.read(paths, namespace, globals.streams().in(), new Problems()), withSecrets);
    if (objects.isEmpty()) {
      throw new CommandException("found no PrometheusRule or AlertmanagerConfig object");
    }
    var accepted = new ArrayList<ObjectDocument>();
    validate(
        globals,
        objects,
        routing(),
        (_, advisories) -> globals.streams().advise(advisories),
        (object, errors) -> {
          if (errors.isEmpty()) {
            accepted.add(object);
          }
          globals
              .streams()
              .out()
              .println(
                  errors.isEmpty() ? object.object().id() + ": valid" : Problems.lines(errors));
        });
    int invalid = objects.size() - accepted.size();
    if (invalid > 0) {
      throw new CommandException("failed to validate " + invalid + " object(s)");
    }
    return objects;
  }

  /// @param verdicts gets each object with its errors
  void validate(
      Globals globals,
      List<ObjectDocument> objects,
      AlertmanagerFile.Read routing,
      BiConsumer<ObjectDocument, List<Problem>> advisories,
      BiConsumer<ObjectDocument, List<Problem>> verdicts) {
    var teams =
        new TeamConfigs(
            new TeamConfigs.Server(
                routing, List.of(), ConfigFiles.settings(Optional.ofNullable(tocsin))),
            RuleSyntax.of(Features.parser(globals.features())),
            InstantSource.system());
    var accepted = new JoinedFiles.Accepted(new ArrayList<>());
    teams.add(accepted);
    for (ObjectDocument object : objects) {
      TeamDocument document = object.in(Path.of(""));
      CompiledDocument compiled = teams.compile(document);
      advisories.accept(object, object.describe(compiled.advisories()));
      List<Problem> errors = teams.check(compiled);
      if (errors.isEmpty()) {
        accepted.documents().add(document);
      }
      verdicts.accept(object, object.describe(errors));
    }
  }

  List<ObjectDocument> convert(Manifests manifests, boolean withSecrets) throws IOException {
    var objects = new ArrayList<ObjectDocument>();
    for (ObjectKind kind : ObjectKind.values()) {
      for (JsonNode object : manifests.of(kind)) {
        objects.add(
            conversion.convert(kind, object, withSecrets ? manifests : References.NOT_READ));
      }
    }
    if (objects.stream().noneMatch(each -> each.kind() == TeamDocument.Kind.ALERTMANAGER)) {
      conversion.missingBase().ifPresent(objects::add);
    }
    return objects;
  }

  private AlertmanagerFile.Read routing() {
    return base == null
        ? ConfigFiles.read(Path.of("alertmanager.yml"), EMPTY_BASE)
        : ConfigFiles.read(base, ConfigFiles.text(base));
  }
}
