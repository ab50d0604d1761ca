package tocsin.rules.group;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import tocsin.rules.SampleSink;

/// Writes a tenant's results without the scope's label, as a multi-tenant storage keeps them. Only
/// the series of alerts have that. In a recorded series, a label of that name is the tenant's own.

public record UnlabelledSink(SampleSink tenant, String label) implements SampleSink {
  @Override
  public List<Refused> append(List<Sample> samples) {
    return tenant.append(unlabelled(samples));
  }

  @Override
  public List<Receipt> appendEach(List<List<Sample>> results) {
    return tenant.appendEach(results.stream().map(this::unlabelled).toList());
  }

  @Override
  public List<Refused> replace(List<Sample> samples) {
    return tenant.replace(unlabelled(samples));
  }

  @Override
  public boolean isShared() {
    return tenant.isShared();
  }

  @Override
  public BooleanSupplier whenSent() {
    return tenant.whenSent();
  }

  @Override
  public Optional<String> check() {
    return tenant.check();
  }

  private List<Sample> unlabelled(List<Sample> samples) {
    List<String> names = List.of(label);
    return samples.stream()
        .map(each ->
            new Sample(
                SeriesName.of(each.labels()).alert().isEmpty()
                    ? each.labels()
                    : each.labels().without(names),
                each.timestampMillis(),
                each.value(),
                each.histogram()))
        .toList();
  }
}
