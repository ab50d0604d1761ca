package tocsin.rules.evaluation;

import java.util.List;
import tocsin.rules.SampleSink;

/// Takes the place of a shared storage for a group in shadow mode.
enum DiscardedResults implements SampleSink {
  INSTANCE;

  @Override
  public List<Refused> append(List<Sample> samples) {
    return List.of();
  }

  @Override
  public boolean isShared() {
    return true;
  }
}
