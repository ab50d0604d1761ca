package tocsin.server.migration;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.loop.EventLoop;
import tocsin.nflog.LogKey;
import tocsin.silence.Silence;
import tocsin.silence.Silences;
import tocsin.storage.codec.CorruptDataException;

/// Alertmanager's files in a data directory, decoded and ready to import. An import never changes
/// them, and is repeated only after Alertmanager rewrote them.
public final class AlertmanagerImport {
  private static final Logger LOG = LoggerFactory.getLogger(AlertmanagerImport.class);

  private final AlertmanagerFiles files;
  private final List<Silence> silences;
  private final List<Map.Entry<LogKey, ImportedEntry>> notifications;

  private AlertmanagerImport(AlertmanagerFiles files) throws IOException {
    this.files = files;
    this.silences = decode(AlertmanagerFiles.SILENCES, files.silences(), SilenceSnapshot::decode);
    this.notifications = decode(AlertmanagerFiles.NFLOG, files.nflog(), ImportedEntry::decode);
  }

  /// Reads the files; empty if there is nothing new to import.
  ///
  /// @throws IOException with a message for operators, if a file is unreadable or damaged
  public static Optional<AlertmanagerImport> read(Path directory) throws IOException {
    try {
      AlertmanagerFiles files = AlertmanagerFiles.read(directory);
      return files.isNew() ? Optional.of(new AlertmanagerImport(files)) : Optional.empty();
    } catch (IOException e) {
      throw new IOException(
          """
          cannot import Alertmanager's file %s. Nothing was imported. Replace it with \
          another replica's copy, or move it away to continue without it\
          """
              .formatted(e.getMessage()),
          e);
    }
  }

  private <T> List<T> decode(String name, byte[] contents, SnapshotMessage.Decoder<T> decoder)
      throws IOException {
    try {
      return SnapshotMessage.decodeAll(contents, decoder);
    } catch (CorruptDataException e) {
      throw new IOException(files.directory().resolve(name) + ": " + e.getMessage(), e);
    }
  }

  /// Whether the files say which silences exist. The operator may have moved that one away.
  public boolean hasSilences() {
    return files.hasSilences();
  }

  /// Imports the contents and waits until they are durable. Must not be called on `loop`.
  public void apply(EventLoop loop, Silences store, ImportedLog log) {
    try {
      int changed =
          loop.ask(() ->
                  importSilences(loop, store)
                      .thenCombine(log.addAll(notifications), (count, _) -> count))
              .thenCompose(written -> written)
              .join();
      LOG.atInfo()
          .addKeyValue("dir", files.directory())
          .addKeyValue("silences", silences.size())
          .addKeyValue("new_or_changed_silences", changed)
          .addKeyValue("nflog_entries", notifications.size())
          .log("Imported Alertmanager's silences and notification log");
      files.markSeen();
    } catch (IOException | CompletionException e) {
      LOG.atError()
          .addKeyValue("dir", files.directory())
          .addKeyValue("err", e.getMessage())
          .log("Persisting the import failed; it will be repeated at the next start");
    }
  }

  private CompletionStage<Integer> importSilences(EventLoop loop, Silences store) {
    return LeftoverSilences.reconcile(store, silences, loop.now())
        .thenCombine(store.adopt(silences), (_, count) -> count);
  }
}
