package tocsin.server.cli.kubernetes;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tocsin.server.kubernetes.ObjectDocument;
import tocsin.server.kubernetes.ObjectRef;

/// Keeps the documents of one listing within their share of the heap, at the expense of the
/// namespace that has most.
final class NamespaceShares {
  private static final long ENTRY_BYTES = 128;

  private final Map<String, Namespace> namespaces = new HashMap<>();
  private long free;

  private record Entry(ObjectRef object, long bytes) {}

  private static final class Namespace {
    private final Deque<Entry> entries = new ArrayDeque<>();
    private long bytes;
  }

  NamespaceShares(long bytes) {
    this.free = bytes;
  }

  /// Counts a document.
  ///
  /// @param isNew whether the last listing lacked it, so that it gives way to those that run
  void add(ObjectDocument document, boolean isNew) {
    var entry =
        new Entry(
            document.object(),
            bytes(document.text())
                + bytes(document.error())
                + bytes(document.fields())
                + bytes(document.secrets()));
    Namespace namespace =
        namespaces.computeIfAbsent(document.object().namespace(), _ -> new Namespace());
    if (isNew) {
      namespace.entries.addLast(entry);
    } else {
      namespace.entries.addFirst(entry);
    }
    namespace.bytes += entry.bytes();
    free -= entry.bytes();
  }

  /// Stops counting an object that has to be dropped; empty if all fit.
  Optional<ObjectRef> takeExcess() {
    if (free >= 0) {
      return Optional.empty();
    }
    Namespace largest =
        namespaces.values().stream()
            .max(Comparator.comparingLong(each -> each.bytes))
            .orElseThrow();
    Entry entry = largest.entries.removeLast();
    largest.bytes -= entry.bytes();
    free += entry.bytes();
    return Optional.of(entry.object());
  }

  private static long bytes(Map<String, String> map) {
    return map.entrySet().stream()
        .mapToLong(each -> ENTRY_BYTES + bytes(each.getKey()) + bytes(each.getValue()))
        .sum();
  }

  private static long bytes(String text) {
    return text.chars().allMatch(each -> each <= 0xff) ? text.length() : 2L * text.length();
  }
}
