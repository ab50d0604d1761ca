package tocsin.server.cli.rules;

import java.io.PrintStream;
import java.util.List;
import tocsin.promql.maths.GoFloat;
import tocsin.promql.notation.HistogramNotation;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.FloatHistogram;
import tocsin.promql.value.SampleBuffer;
import tocsin.promql.value.StaleMarker;
import tocsin.server.cli.command.CommandException;

/// Prints every sample of a unit test, for `test rules --debug`.
final class SeriesDump {
  private SeriesDump() {}

  static void print(SeriesSource source, PrintStream out) {
    out.print("DEBUG: Dump of all data (input_series and rules):\n");
    try (var all = source.prepare(List.of())) {
      for (SeriesSource.Series series : all.select(Long.MIN_VALUE, Long.MAX_VALUE).series()) {
        var samples = new SampleBuffer();
        series.read(Long.MIN_VALUE, Long.MAX_VALUE, samples);
        out.print(series.labels() + " =>\n");
        for (int i = 0; i < samples.size(); i++) {
          out.print(value(samples, i) + " @[" + samples.timestamp(i) + "]\n");
        }
      }
    } catch (SourceException e) {
      throw new CommandException("cannot read the series of the test: " + e.getMessage());
    }
  }

  private static String value(SampleBuffer samples, int index) {
    FloatHistogram histogram = samples.histogram(index);
    if (histogram != null) {
      return HistogramNotation.write(histogram);
    }
    return StaleMarker.is(samples.value(index)) ? "stale" : GoFloat.general(samples.value(index));
  }
}
