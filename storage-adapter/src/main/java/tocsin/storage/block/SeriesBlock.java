package tocsin.storage.block;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeSet;
import tocsin.labels.Labels;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.chunk.Recode;

/// Writes a block of backfilled series.
public final class SeriesBlock {
  private SeriesBlock() {}

  /// Produces the samples of one series on demand, so that only one series at a time is copied in
  /// memory.
  public interface Samples {
    /// Returns the samples in order of time, without duplicates.
    SampleBuffer inOrder(Labels labels) throws IOException;
  }

  /// Writes a block whose range is that of its samples, as promtool does. A failure leaves no
  /// files.
  public static BlockMeta write(
      Path folder, String name, NavigableMap<Labels, ? extends Samples> series) throws IOException {
    var symbols = new TreeSet<String>(Labels.BYTE_ORDER);
    series
        .keySet()
        .forEach(
            labels -> labels.forEachLabel((label, value) -> symbols.addAll(List.of(label, value))));
    var writer = new BlockWriter(folder, name, symbols);
    try {
      for (var entry : series.entrySet()) {
        SampleBuffer samples = entry.getValue().inOrder(entry.getKey());
        writer.add(entry.getKey(), Recode.chunks(samples));
      }
      Path block = writer.finish(Long.MAX_VALUE, Long.MIN_VALUE, BlockMeta.Origin.HEAD);
      return BlockMeta.read(block);
    } catch (IOException e) {
      writer.discard();
      throw e;
    }
  }
}
