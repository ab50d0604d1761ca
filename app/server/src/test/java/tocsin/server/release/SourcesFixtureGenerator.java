package tocsin.server.release;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.codec.ProtoOut;

/// Kills a release from 0.5.0 on that runs one group for each of three sources. Run by
/// `tools/make-data-fixture`; [ReleasedSourcesTest] asserts what is sent here.
///
/// In seconds from the origin:
///
/// | Source | Its load is 1 | When the member is killed, at 40 |
/// |---|---|---|
/// | `eu` | from 10 | `Firing` is notified, and `Pending` is due at 46 |
/// | `us` | from 14 to 54 | `Firing` is notified, and `Pending` is due at 50 |
/// | `ap` | never | has sent nothing since 10, and `TocsinSourceSilent` is notified |
final class SourcesFixtureGenerator {
  static final int KILLED = 40;
  static final String PAGER = "pager@example.org";
  static final String ALERTMANAGER =
      """
      route: {receiver: pager, group_by: [alertname, site], group_wait: 0s, group_interval: 1s}
      receivers:
        - name: pager
          email_configs:
            - smarthost: SMARTHOST
              require_tls: false
              send_resolved: true
              from: tocsin@example.org
              to: pager@example.org
              headers:
                Subject: '{{ range .Alerts }}{{ .Labels.alertname }} {{ .Labels.site }} {{ .Status }} from {{ .StartsAt.Unix }}{{ end }}'
      """;
  static final String TOCSIN =
      """
      self_scrape: {interval: 0s}
      evaluation:
        source_timeout: 15s
        per_source: [{file: rules.yml, labels: [site]}]
      """;

  /// The sums drop `site`, so an alert has it only from its source.
  static final String RULES =
      """
      groups:
        - name: sites
          interval: 2s
          rules:
            - {alert: Firing, expr: sum(load) > 0}
            - {alert: Pending, expr: sum(load) > 0, for: 36s}
      """;

  private SourcesFixtureGenerator() {}

  /// What the sources send in a second, also after the member was killed.
  static List<Sample> scrapes(Instant origin, int second) {
    long time = origin.plusSeconds(second).toEpochMilli();
    var samples = new ArrayList<>(scrape("eu", time, second >= 10));
    samples.addAll(scrape("us", time, second >= 14 && second < 54));
    if (second < 10 || second >= KILLED) {
      samples.addAll(scrape("ap", time, false));
    }
    return samples;
  }

  private static List<Sample> scrape(String site, long time, boolean loaded) {
    Labels target = Labels.of("instance", "a", "job", "node", "site", site);
    return List.of(
        new Sample(target.with(Labels.METRIC_NAME, "up"), time, 1),
        new Sample(target.with(Labels.METRIC_NAME, "load"), time, loaded ? 1 : 0));
  }

  public static void main(String[] arguments) throws Exception {
    var member = FixtureProcess.member(arguments[0], Path.of(arguments[1]));
    Instant origin;
    try (var server = new FixtureMailServer()) {
      member.write("alertmanager.yml", ALERTMANAGER.replace("SMARTHOST", server.address()));
      member.write("tocsin.yml", TOCSIN);
      member.write("rules.yml", RULES);
      member.start("--rules=rules.yml");
      // The first backup loads classes, which would make the second one too slow.
      member.backUp();
      origin = Instant.now().truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
      for (int second = 0; second < KILLED; second++) {
        Thread.sleep(Duration.between(Instant.now(), origin.plusSeconds(second)));
        member.remoteWrite(
            scrapes(origin, second).stream()
                .map(SourcesFixtureGenerator::series)
                .toArray(ProtoOut[]::new));
      }
      if (server.subjects(PAGER).size() != 3) {
        throw new IllegalStateException("expected three pages: " + server.subjects(PAGER));
      }
      member.backUp();
    } finally {
      member.kill();
    }
    member.archive(origin);
  }

  private static ProtoOut series(Sample sample) {
    var series = new ProtoOut(128);
    new TreeMap<>(sample.labels().toMap())
        .forEach((name, value) -> series.message(1, new ProtoOut(64).text(1, name).text(2, value)));
    return series.message(
        2, new ProtoOut(32).f64(1, sample.value()).varint(2, sample.timestampMillis()));
  }
}
