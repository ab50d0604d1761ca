package tocsin.server.api.silences;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.silence.RecurringEntry;
import tocsin.silence.RecurringSilence;
import tocsin.silence.SilenceSettings;

/// Recurring silences and the silence settings, for the API and the console. Methods block.
public interface SilenceService {
  /// Why a change was not made, with the HTTP status.
  record Rejection(int status, String reason) {}

  Instant now();

  SilenceSettings settings();

  List<RecurringEntry> list() throws InterruptedException;

  /// Why a definition is invalid, if it is.
  Optional<String> problem(RecurringSilence silence);

  /// The name under which [#save] stores a definition.
  default String storedName(RecurringSilence silence) throws InterruptedException {
    return silence.name();
  }

  Optional<Rejection> save(RecurringSilence silence, boolean replace) throws InterruptedException;

  Optional<Rejection> delete(String name, String user) throws InterruptedException;
}
