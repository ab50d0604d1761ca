package tocsin.server.migration;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Fingerprint;
import tocsin.labels.Matcher;
import tocsin.nflog.LogEntry;
import tocsin.nflog.LogKey;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Streams;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;
import tocsin.silence.Silence;

class AlertmanagerExportTest {
  private static final Instant NOW = Instant.parse("2100-01-01T00:00:00.123Z");
  private static final LogKey KEY = new LogKey("{}:{a=\"ü\"}", "team", "slack", 1);

  @TempDir Path root;

  /// The exit status, followed by the output.
  private String export(String... more) {
    var output = new ByteArrayOutputStream();
    var print = new PrintStream(output, true, UTF_8);
    int status =
        Cli.runIsolated(
            new Streams(InputStream.nullInputStream(), print, print),
            Stream.concat(
                    Stream.of("export", "--storage.path=" + root.resolve("data")), Stream.of(more))
                .toArray(String[]::new));
    return status + " " + output.toString(UTF_8);
  }

  @Test
  @Tag("long")
  void itRefusesWhatCouldLoseState() throws Throwable {
    assertThat(export()).startsWith("1 ").contains("not a data directory");
    try (var site = new Installation(root)) {
      Endpoint member = site.tocsin("data");
      member.silence("Muted");
      assertThat(export()).startsWith("1 ").contains("a member is running", "--live");
      assertThat(export("--live", root.resolve("copy").toString()))
          .startsWith("0 ")
          .contains("(silences: 1)");
      assertThat(root.resolve("data/silences")).doesNotExist();
    }
    Path newer = Files.writeString(root.resolve("data/silences"), "Alertmanager's");
    assertThat(export()).startsWith("1 ").contains("--force");
    assertThat(export("--keep-newer")).startsWith("0 Kept");
    assertThat(newer).hasContent("Alertmanager's");
    assertThat(export("--force")).startsWith("0 Wrote");
    assertThat(newer).hasSameBinaryContentAs(root.resolve("copy/silences"));
    assertThat(export("--keep-newer")).startsWith("0 Wrote");
    assertThat(export("--data.retention=x")).startsWith("1 ").contains("--data.retention");
  }

  @Test
  @Tag("long")
  void uploadedConfigurationIsListedWithoutItsContent() throws Throwable {
    try (var site = new Installation(root)) {
      Endpoint member = site.tocsin("data", "--web.enable-config-api");
      String rules = "/mimir/prometheus/config/v1/rules/hosts";
      for (String name : List.of("disks", "deleted")) {
        member.send("POST", rules, "{name: " + name + ", rules: [{alert: A, expr: up == 0}]}");
      }
      member.send("DELETE", rules + "/deleted", "");
      member.send(
          "POST",
          "/mimir/api/v1/alerts",
          "alertmanager_config: '{route: {receiver: hunter2}, receivers: [{name:" + " hunter2}]}'");
      site.stop(member);
    }
    assertThat(export())
        .startsWith("0 ")
        .contains(
            "Warning: Uploaded routes api:///alertmanager_config are not exported",
            "Warning: Uploaded rule group api:///hosts/disks is not exported")
        .doesNotContain("deleted", "hunter2");
  }

  @Test
  @Tag("long")
  void aSecondSwitchKeepsNothingThatAlertmanagerHasDropped() throws Throwable {
    try (var site = new Installation(root)) {
      Endpoint member = site.tocsin("data");
      member.silence("Muted");
      member.fire("Again/1", "Gone/1");
      eventually(() -> assertThat(site.pages()).hasSize(2));
      site.stop(member);
      assertThat(export()).contains("(silences: 1)", "(entries: 2)");

      Endpoint resumed = site.tocsin("data");
      assertThat(resumed.silences()).as("Alertmanager never ran").hasSize(1);
      assertThat(resumed.json("/api/v2/alerts")).hasSize(2);
      site.stop(resumed);
      assertThat(export()).startsWith("0 ");
      Files.write(root.resolve("data/silences"), new byte[0]);
      Files.write(root.resolve("data/nflog"), new byte[0]);

      Endpoint again = site.tocsin("data");
      assertThat(again.silences()).isEmpty();
      assertThat(again.json("/api/v2/alerts")).isEmpty();
      again.fire("Again/1");
      eventually(() -> assertThat(site.pages().stream().skip(2)).containsExactly("Again firing"));
      again.silence("Later");
      site.stop(again);
      assertThat(site.tocsin("data").silences()).as("after a restart").hasSize(1);
    }
  }

  @Test
  void onlyAlertsThatCountAsNotifiedAreSuppressed() {
    var notified = new Fingerprint(1);
    var endedWhileMuted = new Fingerprint(2);
    var inDoubt = new Fingerprint(3);
    var log = new ExportedLog(Map.of(notified, 101L, endedWhileMuted, 102L, inDoubt, 103L));
    var own =
        new LogEntry(
            NOW,
            Set.of(notified, endedWhileMuted),
            Set.of(),
            Set.of(endedWhileMuted, inDoubt),
            Map.of(),
            NOW.plusSeconds(60));
    var imported = new ImportedEntry(NOW, Set.of(102L, 104L), Set.of(), Map.of(), own.expiresAt());
    assertThat(log.entries(Map.of(KEY, own), Map.of(KEY, imported), NOW))
        .extractingByKey(KEY)
        .extracting(ImportedEntry::firing)
        .isEqualTo(Set.of(101L, 104L, inDoubt.bits()));
    assertThat(log.entries(Map.of(KEY, own), Map.of(), own.expiresAt())).isEmpty();
  }

  @Test
  void recordsSurviveTheRoundTripWithTimesThatAlertmanagerAccepts() throws IOException {
    var entry = new ImportedEntry(NOW, Set.of(-1L, 0L), Set.of(7L), Map.of("ts", "1"), NOW);
    assertThat(
            SnapshotMessage.decodeAll(
                SnapshotWriter.file(Stream.of(entry.encode(KEY))), ImportedEntry::decode))
        .containsExactly(Map.entry(KEY, entry));

    Silence active = silence(NOW.plusSeconds(60), false);
    assertThat(roundTrip(active)).isEqualTo(active);
    assertThat(roundTrip(silence(NOW.plusSeconds(60), true))).isEqualTo(silence(NOW, true));
    assertThat(roundTrip(silence(Instant.parse("+12000-01-01T00:00:00Z"), false)).endsAt())
        .isEqualTo("9999-12-31T23:59:59.999999999Z");
  }

  private static Silence silence(Instant end, boolean expired) {
    return new Silence(
        "id",
        List.of(Matcher.equal("a", "")),
        NOW,
        end,
        NOW,
        "ops",
        "Zürich",
        Map.of("ticket", "7"),
        expired);
  }

  private static Silence roundTrip(Silence silence) throws IOException {
    byte[] file =
        SnapshotWriter.file(Stream.of(SilenceSnapshot.encode(silence, Duration.ofDays(5), NOW)));
    return SnapshotMessage.decodeAll(file, SilenceSnapshot::decode).getFirst();
  }
}
