package tocsin.server.release;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Makes a release from 0.5.0 on copy every kind of configuration file to its data directory. Run
/// by `tools/make-data-fixture`; [ReleasedLastValidTest] asserts what is written here.
final class LastValidFixtureGenerator {
  /// No receiver has an integration, so a member that starts from the copy connects to nothing.
  static final Map<String, String> FILES =
      Map.of(
          "alertmanager.yml",
          """
          route: {receiver: main}
          receivers: [{name: main}]
          include: [team.yml]
          templates: ['*.tmpl']
          """,
          "team.yml",
          "receivers: [{name: included}]\n",
          "site.tmpl",
          "{{ define \"site\" }}Zürich{{ end }}\n",
          "tocsin.yml",
          "self_scrape: {interval: 0s}\nrule_files: ['*.rules']\n",
          "site.rules",
          "groups: [{name: site, rules: [{record: kept, expr: up}]}]\n",
          "web.yml",
          "http_server_config: {headers: {Strict-Transport-Security: max-age=77}}\n");

  private LastValidFixtureGenerator() {}

  /// Its paths are absolute, as in the Helm chart.
  static List<String> flags(Path directory) {
    return List.of(
        "--config.keep-last-valid",
        "--config.file=" + directory.resolve("alertmanager.yml"),
        "--tocsin.config=" + directory.resolve("tocsin.yml"),
        "--web.config.file=" + directory.resolve("web.yml"),
        "--storage.path=" + directory.resolve("data"),
        "--cluster.listen-address=");
  }

  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[1]).toRealPath();
    Instant origin = Instant.now();
    var member = new FixtureProcess(work, arguments[0]);
    for (var file : FILES.entrySet()) {
      member.write(file.getKey(), file.getValue());
    }
    try {
      member.start(flags(work).toArray(String[]::new));
      FixtureProcess.await(
          "both copies",
          () ->
              Stream.of("files.json", "web.json")
                  .map(work.resolve("data/last-valid-config")::resolve)
                  .allMatch(Files::exists));
      member.backUp();
    } finally {
      member.kill();
    }
    member.archive(origin);
  }
}
