package tocsin.jepsen.beside;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Launcher;
import tocsin.jepsen.process.Waiting;
import tocsin.net.FreePort;

/// One member starts and stops using another as its remote storage, by reloads.
@Tag("long")
@Jvms(2)
class StoragesReloadIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final String QUIET = "self_scrape: {interval: 0s}\n";
  private static final String OWN =
      """
      groups:
        - name: g
          interval: 1s
          rules: [{record: of, expr: 'count by (home) (marked) or vector(0)'}]
      """;

  private final int here = FreePort.find();
  private final int there = FreePort.find();
  private @TempDir Path folder;

  @Test
  void aReloadChangesWhereRulesAndTheApiReadAndWrite() throws Exception {
    try (var a = member("there", there, rules("there", "marked", "vector(7)"));
        var b = member("here", here, rules("here", OWN))) {
      a.start();
      b.start();
      awaitValue(there, "marked", "7");
      awaitValue(here, "of", "0");
      assertThat(value(here, "marked")).isEmpty();

      reload(
          """
          storages:
            - name: far
              query: {urls: ["http://127.0.0.1:%1$d"]}
              write: {url: "http://127.0.0.1:%1$d/api/v1/write"}
          storage: {api: far, groups: [{group: g, storage: far}]}
          evaluation: {query_offset: 0s}
          """
              .formatted(there),
          200);
      awaitValue(here, "marked", "7");
      awaitValue(there, "of{home=\"\"}", "1");

      reload("storages: [{name: far, folder: /not/there}]\n", 500);
      assertThat(value(here, "marked")).isEqualTo("7");

      reload("", 200);
      assertThat(value(here, "marked")).isEmpty();
      // Results are stored locally again.
      awaitValue(here, "sum(count_over_time(of[2s])) > bool 0", "1");
    }
  }

  /// With the defaults nothing would be evaluated or scraped for a minute.
  @Test
  void aReloadChangesHowRulesAreEvaluatedAndWhatTheyAreLabelledWith() throws Exception {
    String alerts =
        """
        groups:
          - name: g
            rules: [{alert: A, expr: 'up{job="tocsin"}', labels: {home: '{{ $externalLabels.home }}'}}]
        """;
    try (var b = member("here", here, rules("here", alerts))) {
      b.start();
      Waiting.until("it is ready", TIMEOUT, () -> Http.get(at(here, "/-/ready")).status() == 200);
      String fast = "evaluation: {interval: 1s, query_offset: 0s}\nself_scrape: {interval: 1s}\n";
      configure(fast + "external_labels: {home: x}\n");
      awaitValue(here, "count(ALERTS{home='x'})", "1");

      configure(fast + "external_labels: {home: y}\n");
      awaitValue(here, "count(ALERTS{home='y'})", "1");
    }
  }

  private void configure(String text) throws IOException {
    Files.writeString(folder.resolve("here.yml"), text);
    Http.post(at(here, "/-/reload"), "").required();
  }

  private void reload(String storages, int expected) throws IOException {
    Files.writeString(folder.resolve("here.yml"), QUIET + storages);
    assertThat(Http.post(at(here, "/-/reload"), "").status()).isEqualTo(expected);
  }

  private static URI at(int port, String path) {
    return URI.create("http://127.0.0.1:" + port + path);
  }

  private static String value(int port, String query) {
    String text = URLEncoder.encode(query, StandardCharsets.UTF_8);
    return Http.get(at(port, "/api/v1/query?query=" + text))
        .required()
        .json()
        .at("/data/result/0/value/1")
        .asText();
  }

  private static void awaitValue(int port, String query, String expected) {
    Waiting.until(
        query + " of " + port + " is " + expected,
        TIMEOUT,
        () -> value(port, query).equals(expected));
  }

  private Path rules(String name, String record, String expression) throws IOException {
    return rules(
        name,
        "groups: [{name: m, interval: 1s, rules: [{record: "
            + record
            + ", expr: '"
            + expression
            + "'}]}]\n");
  }

  private Path rules(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name + "-rules.yml"), text);
  }

  private Daemon member(String name, int port, Path rules) throws IOException {
    Path config =
        Files.writeString(
            folder.resolve(name + "-alertmanager.yml"),
            "route: {receiver: x}\nreceivers: [{name: x}]");
    Path own = Files.writeString(folder.resolve(name + ".yml"), QUIET);
    List<String> line = new ArrayList<>(Launcher.command());
    line.add("--config.file=" + config);
    line.add("--tocsin.config=" + own);
    line.add("--rules=" + rules);
    line.add("--storage.path=" + folder.resolve(name));
    line.add("--web.listen-address=127.0.0.1:" + port);
    line.add("--cluster.listen-address=");
    return new Daemon(name, folder.resolve(name + ".log"), line);
  }
}
