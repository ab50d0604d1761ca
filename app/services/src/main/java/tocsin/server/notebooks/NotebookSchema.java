package tocsin.server.notebooks;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// The replicated map `notebooks`. Each entry is a multi-value register: it keeps every revision
/// that no other replaces, newest first.
public final class NotebookSchema implements MapSchema<String, List<Revision>> {
  private static final int VERSION = 1;
  private static final Duration TOMBSTONE_RETENTION = Duration.ofDays(30);
  private static final Codec<List<Revision>> VALUES = new Values();
  private static final Comparator<Revision> NEWEST_FIRST =
      Comparator.comparing(Revision::savedAt)
          .reversed()
          .thenComparing(revision -> VALUES.encode(List.of(revision)), Arrays::compare);

  @Override
  public String name() {
    return "notebooks";
  }

  @Override
  public Codec<String> keys() {
    return Codec.TEXT;
  }

  @Override
  public Codec<List<Revision>> values() {
    return VALUES;
  }

  @Override
  public Versioned<List<Revision>> merge(Versioned<List<Revision>> a, Versioned<List<Revision>> b) {
    List<Revision> all = Stream.concat(a.value().stream(), b.value().stream()).distinct().toList();
    List<Revision> kept =
        all.stream()
            .filter(each -> all.stream().noneMatch(other -> other.replaces(each)))
            .sorted(NEWEST_FIRST)
            .toList();
    return new Versioned<>(kept, a.stamp().compareTo(b.stamp()) >= 0 ? a.stamp() : b.stamp());
  }

  @Override
  public Instant expiresAt(String id, List<Revision> revisions) {
    return revisions.stream()
        .map(each ->
            each.notebook().isPresent() ? Instant.MAX : each.savedAt().plus(TOMBSTONE_RETENTION))
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  @Override
  public boolean isAwaited() {
    return false;
  }

  @Override
  public boolean isRefusedWithoutDisk() {
    return true;
  }

  static int size(Notebook notebook) {
    var out = new FieldWriter(VERSION);
    writeNotebook(notebook, out);
    return out.length();
  }

  private static void writeNotebook(Notebook notebook, FieldWriter out) {
    out.text(notebook.title())
        .text(notebook.range())
        .text(notebook.end())
        .text(notebook.storage())
        .text(notebook.series())
        .text(notebook.fired())
        .number(notebook.cells().size());
    notebook.cells().forEach(cell -> out.text(cell.kind().name()).text(cell.content()));
  }

  private static Notebook readNotebook(FieldReader in) {
    return new Notebook(
        in.text(),
        in.text(),
        in.text(),
        in.text(),
        in.text(),
        in.text(),
        readList(in, () -> new Notebook.Cell(Notebook.CellKind.valueOf(in.text()), in.text())));
  }

  private static Revision readRevision(FieldReader in) {
    var clock = new HashMap<String, Long>();
    for (int left = in.count(2); left > 0; left--) {
      clock.put(in.text(), in.number());
    }
    return new Revision(
        clock,
        in.text(),
        in.instant(),
        in.flag() ? Optional.of(readNotebook(in)) : Optional.empty());
  }

  private static <T> List<T> readList(FieldReader in, Supplier<T> element) {
    return IntStream.range(0, in.count(2)).mapToObj(_ -> element.get()).toList();
  }

  private static final class Values implements Codec<List<Revision>> {
    @Override
    public byte[] encode(List<Revision> revisions) {
      FieldWriter out = new FieldWriter(VERSION).number(revisions.size());
      for (Revision revision : revisions) {
        out.number(revision.clock().size());
        new TreeMap<>(revision.clock())
            .forEach((member, counter) -> out.text(member).number(counter));
        out.text(revision.author())
            .instant(revision.savedAt())
            .flag(revision.notebook().isPresent());
        revision.notebook().ifPresent(notebook -> writeNotebook(notebook, out));
      }
      return out.bytes();
    }

    @Override
    public List<Revision> decode(byte[] bytes) {
      var in = new FieldReader(bytes, VERSION);
      List<Revision> revisions = readList(in, () -> readRevision(in));
      in.end();
      return revisions;
    }
  }
}
