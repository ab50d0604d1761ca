package tocsin.server.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.loop.EventLoop;
import tocsin.loop.LoopThread;
import tocsin.replica.Replication;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.server.fixture.Installation;
import tocsin.server.member.environment.StartException;
import tocsin.silence.Silence;
import tocsin.silence.SilenceLimits;
import tocsin.silence.SilenceSchema;
import tocsin.silence.Silences;
import tocsin.storage.codec.ProtoOut;
import tocsin.testkit.HomeReplication;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

class AlertmanagerImportTest {
  private static final Instant START = Instant.parse("2100-01-01T00:00:00Z");

  @TempDir Path root;

  private static ProtoOut message() {
    return new ProtoOut(64);
  }

  private static ProtoOut time(int seconds) {
    return message().varint(1, START.getEpochSecond() + seconds);
  }

  /// A file with one silence, which has a matcher set for each alert name.
  private static byte[] snapshot(int updatedAt, int endsAt, String... names) {
    ProtoOut silence =
        message()
            .text(1, "id")
            .message(3, time(0))
            .message(4, time(endsAt))
            .message(5, time(updatedAt))
            .message(10, message().text(1, "ticket").text(2, "7"));
    for (String name : names) {
      silence.message(11, message().message(1, message().text(2, "alertname").text(3, name)));
    }
    byte[] tagged = message().message(1, message().message(1, silence)).toBytes();
    return Arrays.copyOfRange(tagged, 1, tagged.length);
  }

  private static List<Silence> decode(byte[] file) throws IOException {
    return SnapshotMessage.decodeAll(file, SilenceSnapshot::decode);
  }

  private static Silences store(Replication replication, EventLoop loop) {
    return new Silences(
        replication.open(SilenceSchema.of(Duration.ofDays(5)), loop),
        loop,
        () -> "new",
        new SilenceLimits(0, 0, Duration.ofDays(5)),
        _ -> true);
  }

  @Test
  void alternativeMatcherSetsBecomeSeparateSilences() throws IOException {
    List<Silence> silences = decode(snapshot(0, 60, "A", "B"));
    assertThat(silences).extracting(Silence::id).startsWith("id").doesNotHaveDuplicates();
    assertThat(silences)
        .extracting(each -> each.matchers().getFirst().value())
        .containsExactly("A", "B");
    assertThat(silences.getLast().annotations()).containsEntry("ticket", "7");
  }

  @Test
  void theNewestVersionWinsWhicheverMemberImportsIt() throws IOException {
    for (int newest = 0; newest < 3; newest++) {
      var loop = new SimLoop(START.plusSeconds(10));
      var network = new PeerNetwork(loop, Duration.ofMillis(5));
      List<Silences> members =
          Stream.of("a", "b", "c").map(name -> store(network.start(name), loop)).toList();
      List<Silence> extended = decode(snapshot(5, 600, "A"));
      for (int i = 0; i < 3; i++) {
        members.get(i).adopt(i == newest ? extended : decode(snapshot(0, 60, "A")));
      }
      loop.advance(Duration.ofSeconds(1));
      assertThat(members).extracting(Silences::all).containsOnly(extended);

      members.getFirst().expire("id");
      loop.advance(Duration.ofSeconds(1));
      members.getLast().adopt(extended);
      loop.advance(Duration.ofSeconds(1));
      assertThat(members).allMatch(each -> each.count(Silence.State.EXPIRED) == 1);
    }
  }

  @Test
  void filesAreImportedAgainOnlyAfterTheyChange() throws Exception {
    Files.write(root.resolve("silences"), snapshot(0, 60, "A"));
    try (var loop = new LoopThread("import", 100)) {
      var replication = new HomeReplication("a");
      Silences silences = store(replication, loop);
      AlertmanagerImport.read(root)
          .orElseThrow()
          .apply(loop, silences, new ImportedLog(replication, loop));
      assertThat(loop.ask(silences::all).join()).hasSize(1);
    }
    assertThat(AlertmanagerImport.read(root)).isEmpty();
    Files.write(root.resolve("silences"), snapshot(1, 90, "A"));
    assertThat(AlertmanagerImport.read(root)).isPresent();
  }

  @Test
  void everyTruncationIsReportedWithTheFile() throws IOException {
    byte[] whole = snapshot(0, 60, "A");
    for (int length = 1; length < whole.length; length++) {
      Path file = Files.write(root.resolve("silences"), Arrays.copyOf(whole, length));
      assertThatThrownBy(() -> AlertmanagerImport.read(root))
          .hasMessageContainingAll(file.toString(), "record 1 at byte 0 is damaged");
    }
  }

  @Test
  @Tag("long")
  void aDamagedFileStopsTheFirstStart() throws IOException {
    Files.write(Files.createDirectory(root.resolve("data")).resolve("nflog"), new byte[100]);
    try (var site = new Installation(root)) {
      assertThatThrownBy(() -> site.tocsin("data"))
          .isInstanceOf(StartException.class)
          .hasMessageContainingAll("nflog", "damaged", "move it away");
    }
  }

  @Test
  void logEntriesMergeInAnyOrder() {
    var schema = ImportedLogSchema.MAP;
    var random = new Random(1);
    for (int i = 0; i < 1_000; i++) {
      Versioned<ImportedEntry> a = entry(random);
      Versioned<ImportedEntry> b = entry(random);
      Versioned<ImportedEntry> c = entry(random);
      assertThat(schema.merge(a, a)).isEqualTo(a);
      assertThat(schema.merge(a, b)).isEqualTo(schema.merge(b, a));
      assertThat(schema.merge(schema.merge(a, b), c))
          .isEqualTo(schema.merge(a, schema.merge(b, c)));
      assertThat(schema.merge(a, b).value().at()).isAfterOrEqualTo(a.value().at());
      assertThat(schema.values().decode(schema.values().encode(a.value()))).isEqualTo(a.value());
    }
  }

  private static Versioned<ImportedEntry> entry(Random random) {
    return new Versioned<>(
        new ImportedEntry(
            START.plusSeconds(random.nextInt(3)),
            Set.of(random.nextLong()),
            Set.of(),
            Map.of("threadTs", "1"),
            START),
        new Stamp(random.nextInt(3), "a"));
  }
}
