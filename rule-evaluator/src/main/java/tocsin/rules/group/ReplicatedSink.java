package tocsin.rules.group;

import java.util.List;
import tocsin.rules.SampleSink;

/// Writes to the embedded store for all members, so that only a group's owner has to evaluate it.
///
/// @param store sends all its samples to the peers
public record ReplicatedSink(SampleSink store) implements SampleSink {
  @Override
  public List<Refused> append(List<Sample> samples) {
    return store.append(samples);
  }

  @Override
  public boolean isShared() {
    return true;
  }
}
