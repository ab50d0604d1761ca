package tocsin.server.release;

import static tocsin.server.release.FixtureProcess.await;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import tocsin.storage.codec.ProtoOut;

/// Makes a release from 0.9.0 on store what it has learnt of an HA pair. Run by
/// `tools/make-data-fixture`; [ReleasedReplicasTest] asserts the result.
///
/// The replicas `a` and `b` have the external label `cluster="prod"`. Each scrapes `web-1:80` and
/// its own `localhost:9100`, and sends both jobs in one request. `a` comes first, and is elected.
/// Only the host of `b` is loaded.
final class ReplicasFixtureGenerator {
  static final String ALERTMANAGER =
      """
      route: {receiver: pager, group_by: [alertname], group_wait: 1s, group_interval: 2s}
      receivers: [{name: pager, webhook_configs: [{url: "MOCK/pager"}]}]
      """;
  static final String TOCSIN = "self_scrape: {interval: 0s}\n";
  static final String RULES =
      "groups: [{name: hosts, interval: 2s, rules: [{alert: Loaded, expr: load > 0}]}]\n";

  private final Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final FixtureProcess member;

  private ReplicasFixtureGenerator(String launcher, Path work) {
    this.member = FixtureProcess.member(launcher, work);
  }

  public static void main(String[] arguments) throws Exception {
    try (var mock = new FixtureMock()) {
      mock.respond("/pager", 200, "");
      new ReplicasFixtureGenerator(arguments[0], Path.of(arguments[1])).generate(mock.url());
    }
  }

  private void generate(String mockUrl) throws Exception {
    member.write("alertmanager.yml", ALERTMANAGER.replace("MOCK", mockUrl));
    member.write("tocsin.yml", TOCSIN);
    member.write("rules.yml", RULES);
    member.start("--rules=rules.yml", "--ha-tracker.replica-label=replica");
    scrapeUntil("/api/v1/query?query=tocsin_shared_requests_info", "scraped_job");
    scrapeUntil("/api/v1/query?query=tocsin_external_label_info", "prod");
    scrapeUntil(FixtureProcess.history("Loaded"), "\"delivered\"");
    member.backUp();
    member.kill();
    member.archive(origin);
  }

  private void scrapeUntil(String path, String text) throws Exception {
    await(
        text + " in " + path,
        () -> {
          scrape("a", 0);
          scrape("b", 1);
          Thread.sleep(Duration.ofSeconds(1));
          return member.get(path).contains(text);
        });
  }

  private void scrape(String replica, int load) throws Exception {
    member.remoteWrite(
        sample("up", "web", "web-1:80", replica, 1),
        sample("up", "node", "localhost:9100", replica, 1),
        sample("load", "node", "localhost:9100", replica, load));
  }

  private static ProtoOut sample(
      String metric, String job, String instance, String replica, int value) {
    return new ProtoOut(128)
        .message(1, label("__name__", metric))
        .message(1, label("cluster", "prod"))
        .message(1, label("instance", instance))
        .message(1, label("job", job))
        .message(1, label("replica", replica))
        .message(2, new ProtoOut(32).f64(1, value).varint(2, Instant.now().toEpochMilli()));
  }

  private static ProtoOut label(String name, String value) {
    return new ProtoOut(64).text(1, name).text(2, value);
  }
}
