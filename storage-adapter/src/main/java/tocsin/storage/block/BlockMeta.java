package tocsin.storage.block;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tocsin.durable.NewerFormatException;
import tocsin.storage.codec.CorruptDataException;

/// The contents of a block's `meta.json`.
///
/// @param minTime the inclusive start of its range
/// @param maxTime the exclusive end of its range
public record BlockMeta(String ulid, long minTime, long maxTime, Stats stats, Origin origin) {
  private static final int VERSION = 1;
  private static final ObjectMapper JSON = new ObjectMapper();

  /// The compaction history of a block.
  ///
  /// @param level 1 for a block written from the head; each compaction adds one
  /// @param sources the level 1 blocks that it contains
  /// @param parents the blocks that it replaces; any that still exist can be deleted
  public record Origin(int level, List<String> sources, List<Parent> parents) {
    /// A block from the head.
    public static final Origin HEAD = new Origin(1, List.of(), List.of());

    /// Copies the lists.
    public Origin {
      sources = List.copyOf(sources);
      parents = List.copyOf(parents);
    }
  }

  /// A block that was replaced.
  public record Parent(String ulid, long minTime, long maxTime) {}

  /// The compaction level.
  public int level() {
    return origin.level();
  }

  /// The level 1 blocks that it contains.
  public List<String> sources() {
    return origin.sources();
  }

  Parent asParent() {
    return new Parent(ulid, minTime, maxTime);
  }

  /// The counts of a block's contents.
  public record Stats(long samples, long series, long chunks, long tombstones) {}

  /// Reads `meta.json` from a block's directory.
  public static BlockMeta read(Path block) throws IOException {
    Path file = block.resolve("meta.json");
    try {
      JsonNode root = JSON.readTree(Files.readAllBytes(file));
      JsonNode compaction = root.path("compaction");
      JsonNode stats = root.path("stats");
      int version = root.path("version").asInt();
      if (version > VERSION) {
        throw new NewerFormatException(file, "block version", version, VERSION);
      }
      if (version != VERSION || !root.path("maxTime").isIntegralNumber()) {
        throw new CorruptDataException(file + ": not a version 1 meta file");
      }
      return new BlockMeta(
          root.path("ulid").asText(),
          root.path("minTime").asLong(),
          root.path("maxTime").asLong(),
          new Stats(
              stats.path("numSamples").asLong(),
              stats.path("numSeries").asLong(),
              stats.path("numChunks").asLong(),
              stats.path("numTombstones").asLong()),
          new Origin(
              compaction.path("level").asInt(),
              texts(compaction.path("sources")),
              parents(compaction.path("parents"))));
    } catch (JsonProcessingException e) {
      throw new CorruptDataException(file + ": " + e.getOriginalMessage(), e);
    }
  }

  private static List<String> texts(JsonNode array) {
    var texts = new ArrayList<String>();
    array.forEach(each -> texts.add(each.asText()));
    return texts;
  }

  private static List<Parent> parents(JsonNode array) {
    var parents = new ArrayList<Parent>();
    for (JsonNode each : array) {
      parents.add(
          new Parent(
              each.path("ulid").asText(),
              each.path("minTime").asLong(),
              each.path("maxTime").asLong()));
    }
    return parents;
  }

  BlockMeta withTombstones(long count) {
    var counted = new Stats(stats.samples(), stats.series(), stats.chunks(), count);
    return new BlockMeta(ulid, minTime, maxTime, counted, origin);
  }

  /// Replaces `meta.json` in a block's directory.
  void write(Path block) throws IOException {
    BlockFolders.replace(block.resolve("meta.json"), toJson());
  }

  private byte[] toJson() throws IOException {
    ObjectNode root = JSON.createObjectNode();
    root.put("ulid", ulid).put("minTime", minTime).put("maxTime", maxTime);
    ObjectNode counts = root.putObject("stats");
    counts.put("numSamples", stats.samples());
    counts.put("numSeries", stats.series());
    counts.put("numChunks", stats.chunks());
    if (stats.tombstones() > 0) {
      counts.put("numTombstones", stats.tombstones());
    }
    ObjectNode compaction = root.putObject("compaction").put("level", level());
    var names = compaction.putArray("sources");
    sources().forEach(names::add);
    if (!origin.parents().isEmpty()) {
      var parents = compaction.putArray("parents");
      for (Parent each : origin.parents()) {
        ObjectNode parent = parents.addObject().put("ulid", each.ulid());
        parent.put("minTime", each.minTime()).put("maxTime", each.maxTime());
      }
    }
    root.put("version", VERSION);
    return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(root);
  }
}
