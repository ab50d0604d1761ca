package tocsin.server.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.config.rules.RuleFiles;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Json;
import tocsin.server.files.ReplayedSettings;
import tocsin.server.replay.Night;
import tocsin.server.replay.ReplayFormat;
import tocsin.yaml.Problems;

/// A replay that a member runs, of changed files against what it has loaded.
record MemberReplay(Globals globals, String id, JsonNode report) {
  private static final String PATH = "/replay";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /// Sends the files, and waits for the result.
  static MemberReplay run(
      Globals globals,
      Instant from,
      Instant to,
      Night night,
      List<String> ruleGlobs,
      Optional<Path> config,
      Optional<Path> settings)
      throws InterruptedException {
    ObjectNode request = Json.MAPPER.createObjectNode().put("compare", true);
    request.put("from", from.toString()).put("to", to.toString());
    request.put("night", night.hours()).put("timeZone", night.zoneName());
    config.ifPresent(file ->
        request.put(
            "config", SentRouting.of(ConfigFiles.read(file, ConfigFiles.text(file)).printed())));
    settings.ifPresent(file -> request.put("settings", sentSettings(file)));
    var problems = new Problems();
    Set<Path> files = RuleFiles.find(ruleGlobs, problems);
    if (!problems.isEmpty() || (files.isEmpty() && !ruleGlobs.isEmpty())) {
      throw new CommandException(
          ("no rules in " + String.join(", ", ruleGlobs) + "\n" + problems.report()).strip());
    }
    ObjectNode texts = request.putObject("ruleFiles");
    files.forEach(file -> texts.put(file.normalize().toString(), ConfigFiles.text(file)));

    String id = globals.own().post(PATH, request).path("id").asText();
    while (true) {
      JsonNode job = globals.own().get(PATH + "/" + id);
      if (job.has("error")) {
        throw new CommandException("the replay failed: " + job.path("error").asText());
      }
      if (job.has("report")) {
        if (!job.path("report").has("lost")) {
          throw new CommandException(
              "the member runs a version before 0.8.0, which cannot compare pages");
        }
        return new MemberReplay(globals, id, job.path("report"));
      }
      Thread.sleep(POLL_INTERVAL);
    }
  }

  private static String sentSettings(Path file) {
    try {
      return ReplayedSettings.of(ConfigFiles.text(file));
    } catch (IllegalArgumentException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
  }

  String render(ReplayFormat format) {
    return globals.own().text(PATH + "/" + id + "/report." + format.extension());
  }
}
