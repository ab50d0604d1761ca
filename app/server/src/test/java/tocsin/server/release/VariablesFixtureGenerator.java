package tocsin.server.release;

import java.nio.file.Path;
import java.time.Instant;
import tocsin.net.FreePort;

/// Makes two members of a release from 0.7.0 on compare the variables in their labels: `SITE` is
/// equal, and `SLOT` differs. Run by `tools/make-data-fixture`; [ReleasedVariablesTest] asserts the
/// result.
final class VariablesFixtureGenerator {
  private static final String TOCSIN =
      """
      self_scrape: {interval: 0s}
      external_labels: {site: '${SITE}', slot: '${SLOT}'}
      """;
  private static final String RULES =
      "groups: [{name: always, interval: 2s, rules: [{alert: Always, expr: vector(1)}]}]\n";

  private VariablesFixtureGenerator() {}

  public static void main(String[] arguments) throws Exception {
    Path work = Path.of(arguments[1]);
    String own = "127.0.0.1:" + FreePort.find();
    String other = "127.0.0.1:" + FreePort.find();
    var member = member(arguments[0], work, "fixture", "data", own, other);
    var peer = member(arguments[0], work, "peer", "peer-data", other, own);
    member.write("alertmanager.yml", "{route: {receiver: a}, receivers: [{name: a}]}\n");
    member.write("tocsin.yml", TOCSIN);
    member.write("rules.yml", RULES);
    Instant origin = Instant.now();
    peer.start("--rules=rules.yml", "--cluster.settle-timeout=1s");
    try {
      member.start("--rules=rules.yml");
      member.awaitText("/api/v2/alerts", "\"slot\":\"${SLOT}\"");
      member.backUp();
    } finally {
      member.kill();
      peer.kill();
    }
    member.archive(origin);
  }

  private static FixtureProcess member(
      String launcher, Path work, String name, String data, String address, String peer) {
    return new FixtureProcess(
        work,
        "env",
        "SITE=eu",
        "SLOT=" + name,
        launcher,
        "--config.file=alertmanager.yml",
        "--tocsin.config=tocsin.yml",
        "--storage.path=" + data,
        "--cluster.listen-address=" + address,
        "--cluster.peer=" + peer,
        "--cluster.peer-name=" + name);
  }
}
