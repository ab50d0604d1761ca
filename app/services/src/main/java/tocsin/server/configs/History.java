package tocsin.server.configs;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.labels.Quoting;

/// The versions of a document. Histories merge by union, so concurrent writes both remain, and the
/// one with the higher sequence is current. A deletion is a version like any other.
///
/// Whether a version is kept depends only on those that are newer, which makes the merge
/// associative.
///
/// @param versions newest first
/// @param floor versions with a lower sequence have been dropped to save memory
public record History(List<Change> versions, long floor) {
  /// The most versions of one document.
  public static final int MAX_VERSIONS = 20;

  /// A version is dropped once the newer ones have this size. An entry must fit into a message.
  static final long MAX_NEWER_BYTES = 2 << 20;

  /// The history of a document that was never stored.
  public static final History NONE = new History(List.of(), 0);

  private static final Comparator<Change> NEWEST_FIRST =
      Comparator.comparingLong(Change::sequence).thenComparing(Change::id).reversed();

  public History {
    versions = List.copyOf(versions);
  }

  /// The newest version, which may be a deletion.
  public Optional<Change> newest() {
    return versions.stream().findFirst();
  }

  /// The id of the newest version; empty if there is none.
  public String version() {
    return newest().map(Change::id).orElse("");
  }

  /// What is stored now.
  public Optional<Content> content() {
    return newest().flatMap(Change::content);
  }

  /// Finds a version.
  ///
  /// @throws ConfigException if it is not kept
  public Change find(String id) {
    return versions.stream()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .orElseThrow(() -> ConfigException.notFound("there is no version " + Quoting.quote(id)));
  }

  /// The version before another, if it is kept.
  public Optional<Change> before(Change version) {
    return versions.stream().skip(versions.indexOf(version) + 1L).findFirst();
  }

  /// Whether a version overwrote one that its author could not see.
  public boolean isConcurrent(Change version) {
    return before(version).filter(old -> !old.id().equals(version.replaces())).isPresent();
  }

  History merge(History other) {
    long lowest = Math.max(floor, other.floor);
    var kept = new ArrayList<Change>();
    var ids = new HashSet<String>();
    long bytes = 0;
    for (Change each :
        Stream.concat(versions.stream(), other.versions.stream()).sorted(NEWEST_FIRST).toList()) {
      if (kept.size() == MAX_VERSIONS || bytes >= MAX_NEWER_BYTES || each.sequence() < lowest) {
        break;
      }
      if (ids.add(each.id())) {
        kept.add(each);
        bytes += each.bytes();
      }
    }
    return new History(kept, lowest);
  }
}
