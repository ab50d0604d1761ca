package tocsin.mesh;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinTask;
import java.util.function.Consumer;
import tocsin.replica.MapSchema;
import tocsin.replica.Versioned;

/// Decodes the records of a large log in parallel, and applies them in order on the reading thread.
final class Recovery<K, V> implements Consumer<byte[]> {
  private static final int ALONE = 8_192;
  private static final int BATCH = 2_048;
  private static final int MAX_AHEAD = 8;

  private final MapSchema<K, V> schema;
  private final Consumer<Found<K, V>> apply;
  private final ArrayDeque<ForkJoinTask<List<Found<K, V>>>> ahead = new ArrayDeque<>();
  private List<byte[]> batch = new ArrayList<>();
  private int records;

  /// A decoded record.
  ///
  /// @param <K> the key
  /// @param <V> the value
  sealed interface Found<K, V> {
    /// An entry to store.
    record Written<K, V>(StoredEntry<K, V> stored) implements Found<K, V> {}

    /// Removes a key's writes up to a time.
    record Dropped<K, V>(K key, long upTo) implements Found<K, V> {}

    /// A record that cannot be decoded.
    record Broken<K, V>(IllegalArgumentException error) implements Found<K, V> {}
  }

  Recovery(MapSchema<K, V> schema, Consumer<Found<K, V>> apply) {
    this.schema = schema;
    this.apply = apply;
  }

  @Override
  public void accept(byte[] bytes) {
    if (++records <= ALONE) {
      apply.accept(read(bytes));
      return;
    }
    batch.add(bytes);
    if (batch.size() == BATCH) {
      sendAhead();
    }
  }

  private void sendAhead() {
    List<byte[]> full = batch;
    batch = new ArrayList<>(BATCH);
    ahead.add(ForkJoinTask.adapt(() -> full.stream().map(this::read).toList()).fork());
    if (ahead.size() > MAX_AHEAD) {
      ahead.remove().join().forEach(apply);
    }
  }

  private Found<K, V> read(byte[] bytes) {
    try {
      return switch (Entry.<K, V>decode(schema, bytes)) {
        case Entry.Written<K, V>(K key, Versioned<V> value) ->
            new Found.Written<>(new StoredEntry<>(key, value, Entry.place(bytes), Hash.of(bytes)));
        case Entry.Dropped<K, V>(K key, long upTo) -> new Found.Dropped<>(key, upTo);
      };
    } catch (IllegalArgumentException e) {
      return new Found.Broken<>(e);
    }
  }

  /// Applies the remaining records.
  void finish() {
    if (!batch.isEmpty()) {
      sendAhead();
    }
    while (!ahead.isEmpty()) {
      ahead.remove().join().forEach(apply);
    }
  }
}
