package tocsin.incident;

import tocsin.labels.Labels;
import tocsin.replica.Codec;
import tocsin.replica.MapSchema;
import tocsin.replica.MapSchema.Sync;
import tocsin.replica.MapSchema.Trait;

/// The replicated map `notes`, by ID. A note never changes, and the history outlasts it.
public final class NoteSchema {
  private static final Codec<Note> VALUES =
      Codec.of(
          1,
          (out, note) -> {
            out.text(note.by()).text(note.text()).instant(note.at()).instant(note.episode());
            out.texts(note.common().toMap()).list(note.alerts(), out::fingerprint);
          },
          in ->
              new Note(
                  in.text(),
                  in.text(),
                  in.instant(),
                  in.instant(),
                  Labels.of(in.texts()),
                  in.list(in::fingerprint)));

  public static final MapSchema<String, Note> MAP =
      MapSchema.of("notes", Sync.AWAITED, Codec.TEXT, VALUES)
          .expiring((_, note) -> note.at().plus(Acknowledgements.LONGEST))
          .with(Trait.REFUSED_WITHOUT_DISK);

  private NoteSchema() {}
}
