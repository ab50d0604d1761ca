package tocsin.server.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.files.PrivateFiles;
import tocsin.mesh.Mesh;
import tocsin.mesh.wire.KnownMembers;
import tocsin.mesh.wire.KnownMembers.Member;
import tocsin.notify.SenderStatusSchema;

/// Keeps a member's key and the members that it knows in the file `known-members`. Thread-safe.
final class KnownMembersFile implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(KnownMembersFile.class);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path file;
  private final KnownMembers members;
  private final AtomicBoolean isChanged = new AtomicBoolean(true);
  private final ReentrantLock writing = new ReentrantLock();
  private boolean closed;

  private KnownMembersFile(Path file, KnownMembers members) {
    this.file = file;
    this.members = members;
  }

  /// Reads or creates the file. Call it before the replicated maps are opened.
  ///
  /// @param self this member's name
  static KnownMembersFile open(Path directory, String self, InstantSource clock) {
    Path file = directory.resolve("known-members");
    var opened =
        new KnownMembersFile(
            file,
            read(file, clock)
                .orElseGet(() ->
                    new KnownMembers(
                        KnownMembers.newKey(new SecureRandom()),
                        formerPeers(directory, self, clock.instant()),
                        clock)));
    opened.write();
    opened.members.watch(() -> {
      if (!opened.isChanged.getAndSet(true)) {
        Thread.startVirtualThread(opened::write);
      }
    });
    return opened;
  }

  KnownMembers members() {
    return members;
  }

  private static Optional<KnownMembers> read(Path file, InstantSource clock) {
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try {
      JsonNode content = JSON.readTree(file.toFile());
      var stored = new ArrayList<Member>();
      for (JsonNode each : content.path("members")) {
        stored.add(
            new Member(
                each.path("name").asText(),
                each.path("address").asText(),
                Optional.ofNullable(each.path("fingerprint").textValue()),
                Instant.ofEpochMilli(each.path("seen").asLong())));
      }
      String key = content.path("key").asText();
      if (key.matches("[0-9a-f]{64}")) {
        return Optional.of(new KnownMembers(key, stored, clock));
      }
    } catch (IOException e) {
      // The parser's message could quote the key.
      LOG.atDebug().addKeyValue("err", e.getClass().getName()).log("Reading known members failed");
    }
    LOG.atWarn()
        .addKeyValue("file", file)
        .log("The list of known members is unreadable; it will be replaced");
    return Optional.empty();
  }

  /// The peers in data that has no list, as after an upgrade or a restore. A member that does not
  /// name them in `--cluster.peer` would otherwise shut them out.
  private static List<Member> formerPeers(Path directory, String self, Instant now) {
    var schema = SenderStatusSchema.MAP;
    Path log = directory.resolve("state").resolve(schema.name());
    var peers = new ArrayList<Member>();
    try {
      if (Files.isDirectory(log)) {
        Mesh.read(
            log,
            schema,
            (name, status) -> {
              if (!name.equals(self) && status.since().plus(KnownMembers.RETENTION).isAfter(now)) {
                peers.add(new Member(name, "", Optional.empty(), now));
              }
            });
      }
    } catch (IOException | IllegalArgumentException e) {
      LOG.atWarn()
          .addKeyValue("dir", log)
          .addKeyValue("err", e)
          .log("Reading the names of former peers failed");
    }
    return peers;
  }

  private void write() {
    writing.lock();
    try {
      if (!closed && isChanged.getAndSet(false)) {
        Path draft = file.resolveSibling("known-members.draft");
        Files.deleteIfExists(draft);
        try (FileChannel out = PrivateFiles.create(draft)) {
          Channels.newOutputStream(out).write(JSON.writeValueAsBytes(content()));
          out.force(false);
        }
        Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("err", e)
          .log("Storing the known members failed; it will be tried again");
    } finally {
      writing.unlock();
    }
  }

  private ObjectNode content() {
    ObjectNode content = JSON.createObjectNode().put("key", members.key());
    ArrayNode list = content.putArray("members");
    for (Member member : members.all()) {
      list.addObject()
          .put("name", member.name())
          .put("address", member.address())
          .put("fingerprint", member.fingerprint().orElse(null))
          .put("seen", member.seen().toEpochMilli());
    }
    return content;
  }

  /// Writes the last change. Nothing is written afterwards, when the directory is unlocked.
  @Override
  public void close() {
    writing.lock();
    try {
      write();
      closed = true;
    } finally {
      writing.unlock();
    }
  }
}
