package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.durable.DiskThread;
import tocsin.durable.DurableLog;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.server.member.environment.StartException;
import tocsin.silence.SilenceSchema;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.codec.ByteOut;
import tocsin.testkit.SimLoop;

/// Changes one file of a released data directory as a later version would, and starts a member.
@Tag("long")
final class NewerFormatTest {
  private static final byte NEWER = 99;
  private static final String SILENCES = "state/silences/0000000001.log";
  private static final String HISTORY = "history/0000000002.events";
  private static final String QUEUE = "remote-write/central/0000000001.log";
  private static final String WAL = "samples/wal/00000002";
  private static final String SNAPSHOT = "samples/head_image";

  private static DataFixture fixture;
  private Path data;

  @BeforeAll
  static void extract(@TempDir Path folder) throws IOException {
    fixture = DataFixture.extract(DataFixture.Source.DIRECTORY_0_1_0, folder);
    // The rest of the file is unused, and would be copied for each test.
    try (var chunks =
        FileChannel.open(
            fixture.data().resolve("samples/head_chunks/0"), StandardOpenOption.WRITE)) {
      chunks.truncate(16 << 10);
    }
  }

  @BeforeEach
  void copy(@TempDir Path folder) throws IOException {
    data = folder.resolve("data");
    for (Path file : walk(fixture.data())) {
      Files.copy(file, data.resolve(fixture.data().relativize(file)));
    }
  }

  @Test
  void directoryMarker() throws IOException {
    assertRefused(
        Files.writeString(data.resolve("format-version"), "2\n"),
        "data format version 2 is newer than the newest known, 1");
  }

  @Test
  void unrecognisedDirectoryMarker() throws IOException {
    assertRefused(
        Files.writeString(data.resolve("format-version"), "v2\n"),
        "does not contain a format version");
  }

  static Stream<String> maps() {
    return Stream.of(fixture.data().resolve("state").toFile().list()).sorted();
  }

  @ParameterizedTest
  @MethodSource("maps")
  void mapValue(String map) throws IOException {
    var records = new ArrayList<byte[]>();
    DurableLog.checkFormat(data.resolve("state/" + map), records::add);
    byte[] key = new FieldReader(records.getFirst(), 0).block();
    byte[] entry =
        new FieldWriter(0).block(key).fixed(1).text("newer").block(new byte[] {NEWER}).bytes();
    assertRefused(
        append("state/" + map + "/0000000001.log", logRecord(entry)), "version 99 is newer");
  }

  @Test
  void mapKey() throws IOException {
    byte[] entry = new FieldWriter(0).block(new byte[] {NEWER}).bytes();
    assertRefused(
        append("state/nflog/0000000001.log", logRecord(entry)),
        "version 99 is newer than the newest known, 2");
  }

  @Test
  void mapEntryAfterCorruption() throws IOException {
    append(SILENCES, new byte[] {1, 2, 3});
    assertRefused(
        append(SILENCES, logRecord(NEWER)), "version 99 is newer than the newest known, 1");
  }

  @Test
  void mapOpenedWithoutTheStartUpCheck() throws IOException {
    append(SILENCES, logRecord(NEWER));
    try (var disk = new DiskThread("disk")) {
      assertThatThrownBy(
              () -> StoredMap.read(data, SilenceSchema.of(Duration.ZERO), disk, new SimLoop()))
          .hasMessageContaining("silences: version 99 is newer");
    }
  }

  @Test
  void historyVersion() throws IOException {
    assertRefused(append(HISTORY, section(NEWER)), "version 99 is newer than the newest known, 1");
  }

  @Test
  void historyEventKind() throws IOException {
    byte[] event = new FieldWriter(1).instant(Instant.EPOCH).text("snoozed").bytes();
    assertRefused(append(HISTORY, section(event)), "event kind \"snoozed\" is unknown");
  }

  @Test
  void remoteWriteQueue() throws IOException {
    assertRefused(
        append(QUEUE, logRecord(NEWER)), "queue record type 99 is newer than the newest known, 3");
  }

  @ParameterizedTest
  @CsvSource({
    "wal/00000002, 12",
    "wal/00000002, 99",
    "wal/00000001, 12",
    "wbl/00000001, 12",
    "wal/checkpoint.00000000/00000000, 12"
  })
  void walRecord(String file, byte type) throws IOException {
    assertRefused(
        append("samples/" + file, walFragment(type)),
        "WAL record type " + type + " is newer than the newest known, 11");
  }

  @Test
  void headSnapshotVersion() throws IOException {
    byte[] header = snapshotHeader();
    header[4] = 2;
    assertRefused(
        Files.write(data.resolve(SNAPSHOT), section(header)),
        "head snapshot version 2 is newer than the newest known, 1");
  }

  /// Found only while the snapshot loads, by which time the member has created files.
  @ParameterizedTest
  @CsvSource({
    "63, section type 99",
    "010001010000000000000000000001630000000000, chunk encoding 99",
    "01000101000000000000000000000063, chunk encoding 99"
  })
  void headSnapshotContent(String section, String message) throws IOException {
    Files.write(data.resolve(SNAPSHOT), section(snapshotHeader()));
    Path file = append(SNAPSHOT, section(HexFormat.of().parseHex(section)));
    Map<Path, Integer> before = checksums(data.resolve("samples"));
    assertStartFails(file, message);
    assertThat(checksums(data)).containsAllEntriesOf(before);
  }

  @Test
  void blockMeta() throws IOException {
    assertRefused(
        Files.writeString(inBlock("meta.json"), "{\"version\": 2}"),
        "block version 2 is newer than the newest known, 1");
  }

  @ParameterizedTest
  @CsvSource({"index, 2", "tombstones, 1", "chunks/000001, 1"})
  void blockFile(String name, int supported) throws IOException {
    byte[] bytes = Files.readAllBytes(inBlock(name));
    bytes[4]++;
    assertRefused(
        Files.write(inBlock(name), bytes),
        "version " + (supported + 1) + " is newer than the newest known, " + supported);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "99|chunk encoding 99 is newer than the newest known, 3",
        "4|XOR2, of the feature xor2-encoding"
      })
  void blockChunkEncoding(byte encoding, String reason) throws IOException {
    Path file = inBlock("chunks/000001");
    byte[] bytes =
        new ByteOut(16)
            .raw(Files.readAllBytes(file), 0, 8)
            .uvarint(0)
            .u8(encoding)
            .u32(crc(encoding))
            .toBytes();
    assertRefused(Files.write(file, bytes), reason);
  }

  @Test
  void corruptionIsStillRecovered() throws Exception {
    append(SILENCES, logRecord((byte) 0));
    append(SILENCES, damaged(logRecord(NEWER)));
    append(QUEUE, damaged(logRecord(NEWER)));
    append(HISTORY, damaged(section(NEWER)));
    append("history/0000000001.events", new byte[64]);
    append(WAL, damaged(walFragment(NEWER)));
    byte[] snapshot = Files.readAllBytes(data.resolve(SNAPSHOT));
    snapshot[12] = NEWER;
    Files.write(data.resolve(SNAPSHOT), snapshot);
    Files.writeString(inBlock("index"), "not an index");
    Files.writeString(data.resolve("format-version"), "");

    try (var member = new InProcessMember()) {
      member.start(data);
      assertThat(
              member.get(
                  "/api/v1/query?query=count_over_time(fixture_gauge%5B1h%5D)&time="
                      + fixture.origin()))
          .contains("\"240\"");
    }
    assertThat(data.resolve(SILENCES + ".torn")).hasBinaryContent(damaged(logRecord(NEWER)));
    assertThat(data.resolve(WAL + ".torn")).hasBinaryContent(damaged(walFragment(NEWER)));
    assertThat(data.resolve("format-version")).hasContent("1");
  }

  @Test
  void anUnknownMapIsKept() throws Exception {
    Path log = Files.createDirectory(data.resolve("state/later")).resolve("0000000001.log");
    Files.write(log, logRecord(NEWER));
    try (var member = new InProcessMember()) {
      member.start(data);
    }
    assertThat(log).hasBinaryContent(logRecord(NEWER));
  }

  private void assertRefused(Path file, String message) throws IOException {
    Map<Path, Integer> before = checksums(data);
    assertStartFails(file, message);
    assertThat(checksums(data)).isEqualTo(before);
  }

  private void assertStartFails(Path file, String message) {
    try (var member = new InProcessMember()) {
      assertThatThrownBy(() -> member.start(data))
          .isInstanceOf(StartException.class)
          .hasMessageStartingWith(file.toString())
          .hasMessageContaining(message);
    }
  }

  private Path inBlock(String name) throws IOException {
    return BlockFolders.list(data.resolve("samples")).getFirst().resolve(name);
  }

  private byte[] snapshotHeader() throws IOException {
    byte[] snapshot = Files.readAllBytes(data.resolve(SNAPSHOT));
    return Arrays.copyOfRange(snapshot, 8, 8 + ByteBuffer.wrap(snapshot).getInt());
  }

  private Path append(String file, byte[] bytes) throws IOException {
    return Files.write(data.resolve(file), bytes, StandardOpenOption.APPEND);
  }

  private static byte[] logRecord(byte... content) {
    int crc = crc(new ByteOut(16).u32(content.length).raw(content).toBytes());
    return new ByteOut(16).u32(content.length).u32(crc).raw(content).toBytes();
  }

  /// The framing of the history and the head snapshot.
  private static byte[] section(byte... content) {
    return new ByteOut(16).u32(content.length).u32(crc(content)).raw(content).toBytes();
  }

  private static byte[] walFragment(byte type) {
    return new ByteOut(16).u8(1).u16(1).u32(crc(type)).u8(type).toBytes();
  }

  private static byte[] damaged(byte[] record) {
    record[record.length - 1]++;
    return record;
  }

  private static int crc(byte... bytes) {
    return ByteOut.crc(bytes, 0, bytes.length);
  }

  private static Map<Path, Integer> checksums(Path folder) throws IOException {
    var checksums = new TreeMap<Path, Integer>();
    for (Path file : walk(folder)) {
      checksums.put(file, Files.isDirectory(file) ? 0 : crc(Files.readAllBytes(file)));
    }
    return checksums;
  }

  private static List<Path> walk(Path folder) throws IOException {
    try (Stream<Path> files = Files.walk(folder)) {
      return files.toList();
    }
  }
}
