package tocsin.server.cli.tsdb;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Consumer;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.RuleSpec;
import tocsin.server.cli.command.CommandException;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.block.BlockNames;
import tocsin.storage.block.SeriesBlock;
import tocsin.storage.remote.QueryResponse;
import tocsin.storage.remote.QueryResponse.Point;

/// Collects recording rule results for one block and writes it. If two rules produce the same
/// series, the later one wins. Results that exceed the memory limit go into further blocks, which
/// the store merges.
final class Backfill {
  /// Samples held at once: about 500 MB.
  private static final long MAX_SAMPLES = 5_000_000;

  private final Path folder;
  private final Consumer<BlockMeta> written;
  private final SecureRandom random = new SecureRandom();
  private final TreeMap<Labels, Column> series = new TreeMap<>();
  private long held;

  Backfill(Path folder, Consumer<BlockMeta> written) throws IOException {
    this.folder = Files.createDirectories(folder);
    this.written = written;
  }

  /// Samples of one series by their time.
  private static final class Column implements SeriesBlock.Samples {
    private final TreeMap<Long, Double> values = new TreeMap<>();

    @Override
    public SampleBuffer inOrder(Labels labels) {
      var buffer = new SampleBuffer();
      values.forEach((time, value) -> buffer.add(time, value));
      return buffer;
    }
  }

  /// Adds a series of a range query. Native histograms are skipped, as in promtool.
  void take(QueryResponse.Series result, RuleSpec.Recording rule) throws IOException {
    List<Point> floats = result.points().stream().filter(each -> !each.isHistogram()).toList();
    if (floats.isEmpty()) {
      return;
    }
    if (held > 0 && held + floats.size() > MAX_SAMPLES) {
      write();
    }
    Column column = series.computeIfAbsent(labels(result.labels(), rule), _ -> new Column());
    floats.forEach(point -> column.values.put(point.millis(), number(point)));
    held += floats.size();
  }

  private static Labels labels(Labels metric, RuleSpec.Recording rule) {
    LabelsBuilder labels = metric.toBuilder();
    rule.labels().forEach(labels::set);
    return labels.set(Labels.METRIC_NAME, rule.name()).build();
  }

  private static double number(Point point) {
    try {
      return QueryResponse.number(point.value());
    } catch (NumberFormatException e) {
      throw new CommandException("query error: not a number: " + point.value());
    }
  }

  /// Writes and clears the collected samples, if there are any.
  void write() throws IOException {
    if (!series.isEmpty()) {
      String name = BlockNames.next(Instant.now(), random);
      written.accept(SeriesBlock.write(folder, name, series));
      series.clear();
      held = 0;
    }
  }
}
