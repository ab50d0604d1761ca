package tocsin.storage.read;

import java.io.BufferedWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.promql.histogram.Histograms;
import tocsin.promql.maths.GoFloat;
import tocsin.promql.value.FloatHistogram;

/// Writes the text format 0.0.4, which cannot hold exponential histograms. Histograms with custom
/// buckets become classic ones.
record TextExposition(NameEscaping escaping, Labels external) {
  void write(List<FederatedSample> samples, OutputStream stream) throws IOException {
    Writer out = new BufferedWriter(new OutputStreamWriter(stream, StandardCharsets.UTF_8));
    String family = "";
    for (FederatedSample sample : samples) {
      FloatHistogram histogram = sample.histogram();
      if (histogram != null && !Histograms.isCustom(histogram)) {
        continue;
      }
      String name = escaping.metric(sample.name());
      if (!name.equals(family)) {
        family = name;
        out.write(
            "# TYPE "
                + (LabelNames.isLegacyMetric(name) ? name : quoted(name))
                + (histogram == null ? " untyped\n" : " histogram\n"));
      }
      Map<String, String> labels = sample.exposedLabels(external);
      if (histogram == null) {
        out.write(line(name, labels, sample.value(), sample.timestamp()));
      } else {
        classic(name, labels, histogram, sample.timestamp(), out);
      }
    }
    out.flush();
  }

  private void classic(
      String name, Map<String, String> labels, FloatHistogram histogram, long at, Writer out)
      throws IOException {
    double[] bounds = histogram.customValues();
    double[] counts = FederatedSample.cumulativeCounts(histogram);
    var bucket = new LinkedHashMap<>(labels);
    for (int i = 0; i <= bounds.length; i++) {
      bucket.put("le", i < bounds.length ? GoFloat.general(bounds[i]) : "+Inf");
      out.write(
          line(name + "_bucket", bucket, i < bounds.length ? counts[i] : histogram.count(), at));
    }
    out.write(line(name + "_sum", labels, histogram.sum(), at));
    out.write(line(name + "_count", labels, histogram.count(), at));
  }

  private String line(String name, Map<String, String> labels, double value, long at) {
    boolean plain = LabelNames.isLegacyMetric(name);
    var series = new StringJoiner(",", plain ? name + "{" : "{", "}");
    if (!plain) {
      series.add(quoted(name));
    }
    labels.forEach((label, text) -> {
      String escaped = escaping.label(label);
      series.add((LabelNames.isLegacy(escaped) ? escaped : quoted(escaped)) + "=" + quoted(text));
    });
    return series + " " + GoFloat.general(value) + " " + at + "\n";
  }

  private static String quoted(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
  }
}
