package tocsin.server.notebooks;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import tocsin.replica.Codec;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `notebooks`. Each entry is a multi-value register: it keeps every revision
/// that no other replaces, newest first.
public final class NotebookSchema {
  private static final int VERSION = 1;

  private static final Duration TOMBSTONE_RETENTION = Duration.ofDays(30);

  private static final Codec<List<Revision>> VALUES =
      Codec.of(
          VERSION,
          (out, revisions) -> out.list(revisions, each -> write(out, each)),
          in -> in.list(() -> read(in)));

  private static final Comparator<Revision> NEWEST_FIRST =
      Comparator.comparing(Revision::savedAt)
          .reversed()
          .thenComparing(revision -> VALUES.encode(List.of(revision)), Arrays::compare);

  public static final MapSchema<String, List<Revision>> MAP =
      MapSchema.of("notebooks", Sync.BACKGROUND, Codec.TEXT, VALUES)
          .expiring((_, revisions) -> expiry(revisions))
          .joinedBy(NotebookSchema::join)
          .with(Trait.REFUSED_WITHOUT_DISK);

  private NotebookSchema() {}

  private static List<Revision> join(List<Revision> a, List<Revision> b) {
    List<Revision> all = Stream.concat(a.stream(), b.stream()).distinct().toList();
    return all.stream()
        .filter(each -> all.stream().noneMatch(other -> other.replaces(each)))
        .sorted(NEWEST_FIRST)
        .toList();
  }

  private static Instant expiry(List<Revision> revisions) {
    return revisions.stream()
        .map(each ->
            each.notebook().isPresent() ? Instant.MAX : each.savedAt().plus(TOMBSTONE_RETENTION))
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  private static void write(FieldWriter out, Revision revision) {
    out.map(revision.clock(), (member, counter) -> out.text(member).number(counter));
    out.text(revision.author()).instant(revision.savedAt());
    out.optional(revision.notebook(), notebook -> writeNotebook(notebook, out));
  }

  private static Revision read(FieldReader in) {
    return new Revision(
        in.map(in::text, in::number), in.text(), in.instant(), in.optional(() -> readNotebook(in)));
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
        in.list(() -> new Notebook.Cell(Notebook.CellKind.valueOf(in.text()), in.text())));
  }
}
