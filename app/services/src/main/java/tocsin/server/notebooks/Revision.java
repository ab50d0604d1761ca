package tocsin.server.notebooks;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/// One save or deletion of a notebook.
///
/// @param clock a version vector: for each member, the latest of its saves that this one includes
/// @param author empty without authentication
/// @param notebook empty for a deletion
public record Revision(
    Map<String, Long> clock, String author, Instant savedAt, Optional<Notebook> notebook) {
  public Revision {
    clock = Map.copyOf(clock);
  }

  boolean replaces(Revision other) {
    return !clock.equals(other.clock)
        && other.clock.entrySet().stream()
            .allMatch(each -> clock.getOrDefault(each.getKey(), -1L) >= each.getValue());
  }
}
