package tocsin.server.member.samples;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.Executor;
import tocsin.durable.NewerFormatException;
import tocsin.loop.EventLoop;
import tocsin.rules.SampleSink;
import tocsin.rules.group.ReplicatedSink;
import tocsin.rules.group.SourceDirectory;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.StartException;
import tocsin.server.member.environment.Work;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.local.Housekeeping;
import tocsin.storage.local.LocalStore;
import tocsin.storage.local.Retention;
import tocsin.storage.local.StoreSettings;

/// The embedded store, and the loop that schedules its maintenance.
///
/// @param metadata the descriptions of metrics that senders gave
/// @param io runs the store's blocking work
/// @param sources what is known about the senders of its samples
public record StorePart(
    LocalStore store, Metadata metadata, EventLoop loop, Executor io, SourceDirectory sources) {
  private static final int LOOP_LIMIT = 1_000;

  /// Opens the store and replays its WAL.
  public static StorePart open(StoreSettings settings, Environment environment)
      throws StartException {
    LocalStore store;
    try {
      store =
          environment.opened(
              "store",
              LocalStore.openChecked(
                  settings,
                  environment.registry(),
                  environment.random(),
                  environment.memory(),
                  environment.walWrites()));
    } catch (NewerFormatException e) {
      throw new StartException(String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new StartException("cannot open the store in " + settings.folder() + ": " + e, e);
    }
    store.retention().keep(List.of(), Retention.Knowledge.NONE);
    EventLoop loop = environment.loop("store", LOOP_LIMIT);
    Executor io = environment.executor("store", Work.IO);
    environment.opened("housekeeping", Housekeeping.start(store, loop, io));
    return new StorePart(
        store, new Metadata(environment.memory()), loop, io, new SourceDirectory());
  }

  /// The sink for the results of queries that are too expensive to run on every member.
  public SampleSink replicated() {
    return new ReplicatedSink(store.ownMetrics(loop::now));
  }

  /// The sink for rule results.
  public SampleSink own() {
    return store.own(loop::now);
  }
}
