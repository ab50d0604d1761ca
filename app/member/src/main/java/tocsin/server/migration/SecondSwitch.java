package tocsin.server.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.storage.block.BlockFolders;

/// Makes a switch after a rollback start like the first. What a member knew about alerts when it
/// was exported is out of date once Alertmanager has worked: it would notify alerts that have
/// resolved, suppress those that fire again, and apply silences that Alertmanager has dropped.
///
/// An export leaves a marker, which the next start removes. If Alertmanager has taken over in
/// between, that start first moves the outdated maps away. Peers that kept running refill them.
public final class SecondSwitch {
  private static final Logger LOG = LoggerFactory.getLogger(SecondSwitch.class);
  private static final String MARKER = "alertmanager-exported";
  private static final String SET_ASIDE = "state-before-rollback";
  private static final List<String> DELIVERY_MAPS =
      List.of(
          "acks",
          "alerts",
          "claims",
          "groups",
          "imported-nflog",
          "incidents",
          "missed-incidents",
          "nflog",
          "outbox");

  private SecondSwitch() {}

  static void markExported(Path directory, Instant at) throws IOException {
    Files.writeString(directory.resolve(MARKER), at + "\n");
  }

  /// Call this at every start, before the pipeline opens its maps.
  ///
  /// @param tookOver whether Alertmanager has worked since this member last ran
  /// @param withSilences whether its silences will be imported or followed
  public static void prepare(Path directory, boolean tookOver, boolean withSilences)
      throws IOException {
    Path marker = directory.resolve(MARKER);
    if (tookOver && Files.exists(marker)) {
      var maps = new ArrayList<>(DELIVERY_MAPS);
      if (withSilences) {
        maps.add("silences");
      }
      setAside(directory, maps);
    }
    Files.deleteIfExists(marker);
  }

  private static void setAside(Path directory, List<String> maps) throws IOException {
    Path aside = Files.createDirectories(directory.resolve(SET_ASIDE));
    for (String map : maps) {
      Path log = directory.resolve("state").resolve(map);
      if (Files.exists(log)) {
        if (Files.exists(aside.resolve(map))) {
          BlockFolders.remove(aside.resolve(map));
        }
        Files.move(log, aside.resolve(map));
      }
    }
    LOG.atInfo()
        .addKeyValue("dir", aside)
        .log(
            "Alertmanager has worked since the export; moved the older alerts,"
                + " silences and notification log away");
  }
}
