package tocsin.storage.local;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What [Retention] remembers through a restart. The store works without this file, so failures are
/// only logged.
///
/// @param reachMillis how far back rules have lately read; 0 if that is within the usual time
/// @param deletedThrough by rule, the end of the newest deleted block that the rule read
record RetentionRecord(long reachMillis, Map<String, Long> deletedThrough) {
  private static final Logger LOG = LoggerFactory.getLogger(RetentionRecord.class);
  private static final RetentionRecord EMPTY = new RetentionRecord(0, Map.of());
  private static final String FILE = "retention";
  private static final String DELETED = "deleted.";

  RetentionRecord {
    deletedThrough = Map.copyOf(deletedThrough);
  }

  /// Leaves out the deletions under other limits, because the user has responded to them.
  static RetentionRecord read(Path folder, RetentionLimits limits) {
    Path file = folder.resolve(FILE);
    if (!Files.exists(file)) {
      return EMPTY;
    }
    try (InputStream in = Files.newInputStream(file)) {
      var stored = new Properties();
      stored.load(in);
      var deleted = new HashMap<String, Long>();
      for (String key : stored.stringPropertyNames()) {
        if (key.startsWith(DELETED) && text(limits).equals(stored.getProperty("limits"))) {
          deleted.put(key.substring(DELETED.length()), Long.parseLong(stored.getProperty(key)));
        }
      }
      return new RetentionRecord(Long.parseLong(stored.getProperty("reach", "0")), deleted);
    } catch (IOException | IllegalArgumentException e) {
      LOG.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("err", e)
          .log("Reading the state of retention failed; only the loaded rules will count");
      return EMPTY;
    }
  }

  /// Returns whether the file was replaced.
  boolean write(Path folder, RetentionLimits limits) {
    var stored = new Properties();
    stored.setProperty("reach", Long.toString(reachMillis));
    stored.setProperty("limits", text(limits));
    deletedThrough.forEach((rule, end) -> stored.setProperty(DELETED + rule, end.toString()));
    Path draft = folder.resolve(FILE + ".new");
    try {
      try (OutputStream out = Files.newOutputStream(draft)) {
        stored.store(out, null);
      }
      Files.move(draft, folder.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
      return true;
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("err", e).log("Saving the state of retention failed");
      return false;
    }
  }

  private static String text(RetentionLimits limits) {
    return limits.time().map(String::valueOf).orElse("") + " " + limits.bytes().orElse(-1);
  }
}
