package tocsin.server.wiring;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.server.wiring.SeededAlerting.Goal;
import tocsin.testkit.Await;

/// For each seed, a configuration works, and explain names the one thing that is broken in its
/// copy. All share one member, so the right answer has to stand out among the others' routes,
/// silences and inhibitions.
@Tag("long")
class ExplainOneFaultTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long FIRST_SEED = Long.getLong("tocsin.seed", 0);
  private static final int SEEDS = Integer.getInteger("tocsin.explain.seeds", 60);

  @TempDir private Path folder;

  private record Trial(long seed, SeededAlerting working, SeededAlerting broken, String fault) {}

  @Test
  void explainNamesTheOneThingThatWasBroken() throws Exception {
    var trials = new ArrayList<Trial>();
    for (int i = 0; i < SEEDS; i++) {
      var broken = new SeededAlerting(FIRST_SEED + i, 5_000 + i);
      trials.add(
          new Trial(
              FIRST_SEED + i,
              new SeededAlerting(FIRST_SEED + i, 1_000 + i),
              broken,
              broken.breakOneThing()));
    }
    try (var installation = new Installation(folder)) {
      Endpoint api = installation.tocsin("data", "--rules=" + folder.resolve("rules*.yml"));
      install(
          trials.stream().flatMap(each -> Stream.of(each.working, each.broken)).toList(),
          installation,
          api);
      for (Trial trial : trials) {
        Await.result(Duration.ofSeconds(60), () -> check(trial, api));
      }
    }
  }

  private static Trial check(Trial trial, Endpoint api) throws IOException {
    JsonNode working = explain(trial.working, api);
    JsonNode broken = explain(trial.broken, api);
    assertThat(reachesGoal(trial.working, working))
        .as("seed %d works: %s", trial.seed, answers(working))
        .isTrue();
    assertThat(working.path("verdict").asText())
        .as("seed %d, working", trial.seed)
        .doesNotContain("did not apply");
    assertThat(broken.path("code").asText())
        .isNotIn("not-evaluated", "firing", "group-wait", "queued", "sending");
    assertThat(reachesGoal(trial.broken, broken))
        .as("seed %d is broken: %s", trial.seed, answers(broken))
        .isFalse();
    assertThat(answers(broken)).as("seed %d", trial.seed).contains(trial.fault);
    return trial;
  }

  private static JsonNode explain(SeededAlerting setup, Endpoint api) throws IOException {
    return api.json("/api/tocsin/v1/explain?filter=alertname%3D" + setup.name);
  }

  private static boolean reachesGoal(SeededAlerting setup, JsonNode report) {
    return report
        .at("/alerts/0/routes")
        .valueStream()
        .anyMatch(route ->
            route.path("receiver").asText().equals(setup.receiver)
                && route.at("/integrations/0/code").asText().equals(setup.goal.code));
  }

  /// The verdict and the near misses. Decisions do not count, because they may merely quote the
  /// configuration.
  private static String answers(JsonNode report) {
    return report
        .at("/alerts/0/path")
        .valueStream()
        .filter(each -> each.path("kind").asText().equals("near-miss"))
        .map(each -> "\n" + each.path("text").asText())
        .collect(joining("", report.path("verdict").asText(), ""));
  }

  private void install(List<SeededAlerting> all, Installation installation, Endpoint api)
      throws IOException {
    Instant now = Instant.now();
    for (SeededAlerting each : all) {
      if (each.goal == Goal.SILENCE) {
        String id =
            JSON.readTree(
                    api.send(
                        "POST", "/api/v2/silences", JSON.writeValueAsString(each.silence(now))))
                .path("silenceID")
                .asText();
        if (each.expiresSilence) {
          api.send("DELETE", "/api/v2/silence/" + id, "");
        }
      }
    }
    api.send(
        "POST",
        "/api/v2/alerts",
        JSON.writeValueAsString(with(Goal.INHIBIT, all, each -> each.source(now))));
    JSON.writeValue(
        folder.resolve("alertmanager.yml").toFile(),
        Map.of(
            "route",
            Map.of(
                "receiver",
                "chat",
                "group_by",
                List.of("alertname"),
                "group_wait",
                "0s",
                "routes",
                all.stream().map(SeededAlerting::route).toList()),
            "receivers",
            Stream.concat(Stream.of("chat"), all.stream().map(each -> each.receiver))
                .map(name ->
                    Map.of(
                        "name",
                        name,
                        "webhook_configs",
                        List.of(Map.of("url", installation.receiverUrl()))))
                .toList(),
            "inhibit_rules",
            with(Goal.INHIBIT, all, SeededAlerting::inhibition),
            "time_intervals",
            with(Goal.MUTE, all, SeededAlerting::timeInterval)));
    writeRules(all, true);
    api.send("POST", "/-/reload", "");
    writeRules(all, false);
  }

  private static List<Object> with(
      Goal goal, List<SeededAlerting> all, Function<SeededAlerting, Object> part) {
    return all.stream().filter(each -> each.goal == goal).map(part).toList();
  }

  private void writeRules(List<SeededAlerting> all, boolean isReloaded) throws IOException {
    for (SeededAlerting each : all) {
      if (each.isReloaded == isReloaded) {
        JSON.writerWithDefaultPrettyPrinter()
            .writeValue(folder.resolve(each.file).toFile(), each.ruleFile());
      }
    }
  }
}
