package tocsin.server.cli.backup;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/// Reads a backup, and verifies the path and checksum of each file.
final class ArchiveReader {
  private static final int MAX_MANIFEST_BYTES = 16 << 20;
  private static final Pattern ALLOWED_PATH =
      Pattern.compile("format-version|(state|history|samples)(/\\w[\\w.-]*){1,8}");

  private ArchiveReader() {}

  /// Opens the destination of one file.
  private interface Target {
    OutputStream open(String name) throws IOException;
  }

  static Manifest verify(Path archive) throws IOException {
    return read(archive, Long.MAX_VALUE, _ -> OutputStream.nullOutputStream());
  }

  /// Reads only the manifest.
  static Manifest manifest(Path archive) throws IOException {
    try (var zip = new ZipFile(archive.toFile())) {
      return manifest(zip);
    }
  }

  /// Copies an archive without its samples.
  static void copyWithoutSamples(Path archive, OutputStream out) throws IOException {
    try (var zip = new ZipFile(archive.toFile());
        var writer = new ArchiveWriter(out)) {
      Manifest rest = manifest(zip).withoutSamples();
      for (String name : rest.files()) {
        ZipEntry entry = entry(zip, name);
        // The copy would give damaged contents a right checksum.
        copy(zip, entry, OutputStream.nullOutputStream());
        try (InputStream in = zip.getInputStream(entry)) {
          writer.addStream(name, in);
        }
      }
      writer.finish(rest);
    }
  }

  /// Writes nothing if the files are larger than the free space of the directory.
  static Manifest extract(Path archive, Path directory) throws IOException {
    Files.createDirectories(directory);
    return extract(archive, directory, Files.getFileStore(directory).getUsableSpace());
  }

  static Manifest extract(Path archive, Path directory, long freeBytes) throws IOException {
    return read(
        archive,
        freeBytes,
        name -> {
          Path file = directory.resolve(name);
          Files.createDirectories(file.resolveSibling(""));
          return Files.newOutputStream(file, StandardOpenOption.CREATE_NEW);
        });
  }

  private static Manifest read(Path archive, long freeBytes, Target target) throws IOException {
    try (var zip = new ZipFile(archive.toFile())) {
      Manifest manifest = manifest(zip);
      checkSize(zip, manifest, freeBytes);
      for (String name : manifest.files()) {
        if (!ALLOWED_PATH.matcher(String.valueOf(name)).matches()) {
          throw new ZipException("unexpected path " + name);
        }
        try (OutputStream out = target.open(name)) {
          copy(zip, entry(zip, name), out);
        }
      }
      return manifest;
    } catch (ZipException | EOFException e) {
      throw new IOException(
          "the archive is damaged, incomplete or not a Tocsin backup: " + e.getMessage(), e);
    }
  }

  private static void checkSize(ZipFile zip, Manifest manifest, long freeBytes) throws IOException {
    long left = freeBytes;
    for (String name : manifest.files()) {
      left -= entry(zip, String.valueOf(name)).getSize();
      if (left < 0) {
        throw new IOException(
            "the archive does not fit into the " + freeBytes + " bytes that are free on the disk");
      }
    }
  }

  private static Manifest manifest(ZipFile zip) throws IOException {
    ZipEntry entry = entry(zip, Manifest.NAME);
    if (entry.getSize() > MAX_MANIFEST_BYTES) {
      throw new ZipException(Manifest.NAME + " is too large");
    }
    var bytes = new ByteArrayOutputStream();
    copy(zip, entry, bytes);
    ObjectMapper json =
        new ObjectMapper()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES);
    try {
      JsonNode tree = json.readTree(bytes.toByteArray());
      int format = tree.path("archiveFormat").asInt();
      if (format != Manifest.FORMAT) {
        throw new IOException(
            "unsupported archive format " + format + "; use the version of Tocsin that wrote it");
      }
      var _ = Instant.parse(tree.path("createdAt").asText());
      if (tree instanceof ObjectNode fields) {
        // Archives up to 0.7.0 have neither.
        fields.putIfAbsent("stateSince", fields.textNode(""));
        fields.putIfAbsent("missing", fields.arrayNode());
      }
      Manifest manifest = json.treeToValue(tree, Manifest.class);
      if (!manifest.stateSince().isEmpty()) {
        var _ = Instant.parse(manifest.stateSince());
      }
      return manifest;
    } catch (JsonProcessingException | DateTimeParseException _) {
      throw new ZipException(Manifest.NAME + " is invalid");
    }
  }

  private static ZipEntry entry(ZipFile zip, String name) throws ZipException {
    ZipEntry entry = zip.getEntry(name);
    if (entry == null) {
      throw new ZipException(name + " is missing");
    }
    return entry;
  }

  /// `ZipFile` checks neither sizes nor checksums.
  private static void copy(ZipFile zip, ZipEntry entry, OutputStream out) throws IOException {
    try (var in = new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
      var buffer = new byte[64 << 10];
      long left = entry.getSize();
      for (int read = in.read(buffer); read >= 0 && left >= 0; read = in.read(buffer)) {
        out.write(buffer, 0, read);
        left -= read;
      }
      if (left != 0 || in.getChecksum().getValue() != entry.getCrc()) {
        throw new ZipException("wrong checksum of " + entry.getName());
      }
    }
  }
}
