package tocsin.promql;

import java.util.List;
import java.util.OptionalLong;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.source.SeriesSource;

/// The series of several tenants, which have their tenant in the label that Mimir uses for it. A
/// rule's result gets the stored label of its own tenant, so that label cannot tell them apart.
///
/// @param label the label with which they are stored
public record TenantIds(SeriesSource stored, String label) implements SeriesSource {
  /// Mimir's label.
  public static final String LABEL = "__tenant_id__";

  private Matcher onStored(Matcher matcher) {
    return matcher.name().equals(LABEL)
        ? Matcher.promql(matcher.type(), label, matcher.value())
        : matcher;
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    return new HiddenLabels.Renaming(
        stored.prepare(matchers.stream().map(this::onStored).toList()), this::renamed);
  }

  private Labels renamed(Labels series) {
    return series.has(label)
        ? series.without(List.of(label)).with(LABEL, series.get(label))
        : series;
  }

  @Override
  public long oldestUnwatched() {
    return stored.oldestUnwatched();
  }

  @Override
  public OptionalLong revision() {
    return stored.revision();
  }

  @Override
  public long oldestChange(long revision, long fromExclusive) {
    return stored.oldestChange(revision, fromExclusive);
  }
}
