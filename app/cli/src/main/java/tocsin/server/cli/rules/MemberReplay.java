package tocsin.server.cli.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.base.Stopwatch;
import java.time.Duration;
import tocsin.duration.DurationText;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.replay.ReplayFormat;

/// A replay that a member runs, of changed files against what it has loaded.

record MemberReplay(Globals globals, String id, JsonNode report) {
  private static final String PATH = "/replay";
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  /// Sends a request, and waits for the result. It cancels a replay that takes longer than the
  /// limit.
  static MemberReplay run(Globals globals, ObjectNode request, Duration limit)
      throws InterruptedException {
    String id = globals.own().post(PATH, request).path("id").asText();
    var progress = new ProgressBar(globals.streams().err(), "replay");
    for (var waited = Stopwatch.createStarted(); ; Thread.sleep(POLL_INTERVAL)) {
      JsonNode job = globals.own().get(PATH + "/" + id);
      progress.at(job.path("progress").asDouble());
      if (!job.has("error") && !job.has("report") && waited.elapsed().compareTo(limit) < 0) {
        continue;
      }
      progress.done();
      if (job.has("error")) {
        throw new CommandException("the replay failed: " + job.path("error").asText());
      }
      if (!job.has("report")) {
        globals.own().delete(PATH + "/" + id);
        throw new CommandException(
            "the replay was cancelled after %s, %s at %.0f%%; shorten --from, or raise --max-wait"
                .formatted(
                    DurationText.format(limit),
                    job.path("state").asText(),
                    100 * job.path("progress").asDouble()));
      }
      return new MemberReplay(globals, id, job.path("report"));
    }
  }

  String render(ReplayFormat format) {
    return globals.own().text(PATH + "/" + id + "/report." + format.extension());
  }
}
