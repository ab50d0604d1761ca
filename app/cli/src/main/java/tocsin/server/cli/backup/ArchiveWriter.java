package tocsin.server.cli.backup;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import tocsin.durable.DurableLog;
import tocsin.version.Version;

/// Writes a backup: a ZIP file with the layout of a data directory, and a [Manifest].
public final class ArchiveWriter implements AutoCloseable {
  private final ZipOutputStream zip;
  private final List<String> files = new ArrayList<>();
  private final Map<String, Integer> entries = new TreeMap<>();

  public ArchiveWriter(OutputStream out) {
    zip = new ZipOutputStream(new BufferedOutputStream(out));
    zip.setLevel(Deflater.BEST_SPEED);
  }

  public void addText(String name, String text) throws IOException {
    begin(name);
    zip.write(text.getBytes(UTF_8));
  }

  /// Adds a replicated map as a log of one segment.
  public void addMap(String map, Iterable<byte[]> records) throws IOException {
    begin("state/" + map + "/" + DurableLog.FIRST_SEGMENT);
    entries.put(map, DurableLog.writeSegment(records, zip));
  }

  /// Adds a file. If it cannot be opened, the archive is unchanged.
  public void addFile(String name, Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      addStream(name, in);
    }
  }

  private void begin(String name) throws IOException {
    zip.putNextEntry(new ZipEntry(name));
    files.add(name);
  }

  /// Adds what a stream has.
  void addStream(String name, InputStream in) throws IOException {
    begin(name);
    in.transferTo(zip);
  }

  /// Ends the archive with its [Manifest].
  public void finish(Instant createdAt, Instant stateSince, boolean samples, List<String> missing)
      throws IOException {
    finish(
        new Manifest(
            Manifest.FORMAT,
            Version.TOCSIN,
            createdAt.truncatedTo(ChronoUnit.SECONDS).toString(),
            stateSince.truncatedTo(ChronoUnit.SECONDS).toString(),
            samples,
            missing,
            entries,
            files));
  }

  void finish(Manifest manifest) throws IOException {
    zip.putNextEntry(new ZipEntry(Manifest.NAME));
    zip.write(new ObjectMapper().writerWithDefaultPrettyPrinter().writeValueAsBytes(manifest));
  }

  @Override
  public void close() throws IOException {
    zip.close();
  }
}
