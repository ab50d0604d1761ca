package tocsin.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import tocsin.durable.RecordLog;

/// A log in memory that confirms each write at once. It needs no disk thread, which virtual time
/// could not wait for.
public final class MemoryLog implements RecordLog {
  private final List<byte[]> records = new ArrayList<>();
  private final int compactAbove;

  /// An empty log that is worth compacting when it has more than this many records.
  public MemoryLog(int compactAbove) {
    this.compactAbove = compactAbove;
  }

  @Override
  public void recover(Consumer<byte[]> each) {
    List.copyOf(records).forEach(each);
  }

  @Override
  public void append(byte[] record, Completion completion) {
    records.add(record);
    completion.done(null);
  }

  @Override
  public void barrier(Completion completion) {
    completion.done(null);
  }

  @Override
  public boolean isWorthCompacting() {
    return records.size() > compactAbove;
  }

  @Override
  public void compact(Iterable<byte[]> snapshot) {
    records.clear();
    snapshot.forEach(records::add);
  }

  @Override
  public Optional<String> trouble() {
    return Optional.empty();
  }
}
