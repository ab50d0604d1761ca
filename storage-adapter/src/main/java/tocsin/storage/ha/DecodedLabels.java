package tocsin.storage.ha;

import tocsin.labels.Labels;

/// Lets a [ReplicaFilter] work on labels that are already decoded.
final class DecodedLabels implements ReplicaFilter.SeriesLabels {
  private Labels current;

  DecodedLabels(Labels series) {
    current = series;
  }

  @Override
  public Labels decoded() {
    return current;
  }

  @Override
  public String value(String name) {
    return current.get(name);
  }

  @Override
  public void remove(String name) {
    current = current.toBuilder().set(name, "").build();
  }

  @Override
  public void set(String name, String value) {
    current = current.with(name, value);
  }
}
