package tocsin.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import tocsin.server.files.RestoreMarker;

/// The maps of a member, as `tocsin backup` takes them. Its samples are those that it has when it
/// stops.
record SimBackup(String name, Path directory, Instant at, Map<String, Iterable<byte[]>> maps) {
  static SimBackup of(SimCluster cluster, String name) {
    SimMember member = cluster.live().get(name);
    var maps = member.call(() -> member.member().mesh().snapshot());
    cluster.time.settle();
    Path directory = member.store().replica().settings().folder().getParent();
    return new SimBackup(name, directory, cluster.time.now(), maps.resultNow());
  }

  /// Gives every member an empty disk, and restores into that of the backup's member.
  void restore(SimCluster cluster) throws IOException {
    Path samples = directory.resolve("samples");
    Path archived = Files.move(samples, directory.resolveSibling("archived"));
    cluster.names().forEach(cluster::loseDisk);
    Files.createDirectories(directory);
    Files.move(archived, samples);
    RestoreMarker.write(directory, at, cluster.time.now());
    cluster.disk(name).load(maps, directory);
  }
}
