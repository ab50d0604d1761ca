package tocsin.server.release;

import static tocsin.server.release.FixtureProcess.await;
import static tocsin.server.release.FixtureProcess.history;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.codec.ProtoOut;

/// Makes a release from 0.6.0 on recover from a backup and from damaged blocks, and record every
/// reason to send. Run by `tools/make-data-fixture`; [ReleasedRecoveryTest] asserts the result.
///
/// | Alert | Story |
/// |---|---|
/// | `Returned` | Notified before the backup. After the restore it comes with a later start |
/// | `Absent` | Notified before the backup, and not posted since |
/// | `Acknowledged` | Acknowledged, then resolves and fires again between two flushes |
/// | `Changing` | Notified, repeated, joined by a second alert, and resolved |
/// | `Degraded` | Its receiver's template fails |
///
/// The series `fixture_damaged` loses a chunk in each of the two oldest blocks, and
/// `fixture_intact` loses none. The oldest block then expires, and so is set aside.
final class RecoveryFixtureGenerator {
  static final String ALERTMANAGER =
      """
      route:
        receiver: pager
        group_by: [alertname]
        group_wait: 0s
        group_interval: 5s
        routes:
          - {matchers: [alertname=Changing], group_interval: 1s, repeat_interval: 3s}
          - {matchers: [alertname=Degraded], receiver: degraded}
      receivers:
        - {name: pager, webhook_configs: [{url: "MOCK/pager"}]}
        - name: degraded
          webhook_configs: [{url: "MOCK/pager", payload: {text: '{{ index .Alerts 7 }}'}}]
      """;
  static final String TOCSIN = "self_scrape: {interval: 0s}\n";
  static final Duration BLOCK = Duration.ofHours(2);

  /// Under ten times the range of a block, so that no blocks are merged.
  private static final String RETENTION = "--storage.samples.retention=19h";

  /// Within the first chunk of a chunk file, which belongs to the first series by name.
  private static final int DAMAGED_BYTE = 20;

  private final Instant origin = Instant.now().truncatedTo(ChronoUnit.SECONDS);
  private final Path work;
  private final FixtureProcess member;

  private RecoveryFixtureGenerator(String launcher, Path work) {
    this.work = work;
    this.member = FixtureProcess.member(launcher, work);
  }

  /// The start of the oldest block. Both series have a sample a minute from then to the origin.
  static Instant firstSample(Instant origin) {
    return origin
        .minusSeconds(origin.getEpochSecond() % BLOCK.toSeconds())
        .minus(BLOCK.multipliedBy(4));
  }

  public static void main(String[] arguments) throws Exception {
    try (var mock = new FixtureMock()) {
      mock.respond("/pager", 200, "");
      new RecoveryFixtureGenerator(arguments[0], Path.of(arguments[1])).generate(mock.url());
    }
  }

  private void generate(String mockUrl) throws Exception {
    member.write("alertmanager.yml", ALERTMANAGER.replace("MOCK", mockUrl));
    member.write("tocsin.yml", TOCSIN);
    member.start();
    for (String name : List.of("Returned", "Absent")) {
      member.alert("alertname", name);
      member.awaitDelivery(name);
    }
    restoreFromBackup();

    member.start(RETENTION);
    member.alert("alertname", "Returned");
    awaitDeliveries("Returned", 2);
    fireAgainAfterAcknowledgement();
    sendForEveryReason();
    member.alert("alertname", "Degraded");
    member.awaitText(history("Degraded"), "a template failed");
    writeSamples();
    member.stop();

    damageBlocks();
    member.backUp();
    member.kill();
    member.archive(origin);
  }

  private void restoreFromBackup() throws Exception {
    // Time for the last events to reach the disk.
    Thread.sleep(Duration.ofSeconds(2));
    member.run("backup", "earlier.zip");
    member.kill();
    Files.move(work.resolve("data"), work.resolve("lost-data"));
    member.runOffline("restore", "earlier.zip", "--storage.path=data");
  }

  private void fireAgainAfterAcknowledgement() throws Exception {
    member.alert("alertname", "Acknowledged");
    member.awaitDelivery("Acknowledged");
    member.post(
        "/api/tocsin/v1/acks",
        "{\"matchers\": [\"alertname=Acknowledged\"], \"createdBy\": \"bob\"}");
    member.alert(Instant.now(), "alertname", "Acknowledged");
    Thread.sleep(Duration.ofSeconds(1));
    member.alert("alertname", "Acknowledged");
    awaitDeliveries("Acknowledged", 2);
  }

  private void sendForEveryReason() throws Exception {
    member.alert("alertname", "Changing", "n", "1");
    member.awaitText(history("Changing"), "repeat interval elapsed");
    member.alert("alertname", "Changing", "n", "2");
    member.awaitText(history("Changing"), "new alerts added");
    member.alert(Instant.now(), "alertname", "Changing", "n", "1");
    member.awaitText(history("Changing"), "some alerts resolved");
    member.alert(Instant.now(), "alertname", "Changing", "n", "2");
    member.awaitText(history("Changing"), "all alerts resolved");
  }

  private void awaitDeliveries(String alert, int count) throws Exception {
    await(
        count + " deliveries of " + alert,
        () -> member.get(history(alert) + "&event=delivered").split("\"type\"", -1).length > count);
  }

  private void writeSamples() throws Exception {
    member.remoteWrite(series("fixture_damaged"), series("fixture_intact"));
    await("three blocks", () -> blocks().size() >= 3);
  }

  private ProtoOut series(String name) {
    var series = new ProtoOut(64).message(1, new ProtoOut(64).text(1, "__name__").text(2, name));
    for (Instant at = firstSample(origin); !at.isAfter(origin); at = at.plusSeconds(60)) {
      series.message(2, new ProtoOut(32).f64(1, 1).varint(2, at.toEpochMilli()));
    }
    return series;
  }

  /// Leaves the member running.
  private void damageBlocks() throws Exception {
    for (Path block : blocks().subList(0, 2)) {
      Path chunks = block.resolve("chunks/000001");
      byte[] bytes = Files.readAllBytes(chunks);
      bytes[DAMAGED_BYTE] ^= 1;
      Files.write(chunks, bytes);
    }
    Instant withinSecondBlock = firstSample(origin).plus(BLOCK).plusSeconds(60);
    member.start(
        "--storage.samples.retention=%ds"
            .formatted(Duration.between(withinSecondBlock, Instant.now()).toSeconds()));
    member.awaitText("/metrics", "tocsin_storage_blocks_set_aside_total 1");
  }

  /// The oldest first.
  private List<Path> blocks() throws IOException {
    var byStart = new TreeMap<Long, Path>();
    try (Stream<Path> files = Files.list(work.resolve("data/samples"))) {
      for (Path file : files.toList()) {
        if (file.getFileName().toString().matches("[0-9A-Z]{26}")) {
          byStart.put(BlockMeta.read(file).minTime(), file);
        }
      }
    }
    return List.copyOf(byStart.values());
  }
}
