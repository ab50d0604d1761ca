package tocsin.jepsen.release.surface;

import io.prometheus.metrics.model.registry.Collector;
import java.util.Locale;
import java.util.regex.Pattern;

/// Metric names with their types and label names. A family without samples is not on `/metrics`, so
/// members also log each family that they register.
final class MetricSurface {
  private static final Pattern REGISTERED = Pattern.compile("registered metric (\\S+) (\\w+)(.*)");
  private static final Pattern LABEL = Pattern.compile("(\\w+)=\"(?:[^\"\\\\]|\\\\.)*+\"");

  private MetricSurface() {}

  /// Runs in the member.
  static void registered(Object registered) {
    var family =
        registered instanceof Collector collector ? collector.getMetricFamilyDescriptor() : null;
    if (family != null && !family.getLabelNames().isEmpty()) {
      String suffixAndType =
          switch (family.getType()) {
            case COUNTER -> "_total counter";
            case INFO -> "_info gauge";
            default -> " " + family.getType().name().toLowerCase(Locale.ROOT);
          };
      System.out.println(
          "registered metric "
              + family.getPrometheusName()
              + suffixAndType
              + " "
              + String.join(" ", family.getLabelNames()));
    }
  }

  static Listing of(String page, String log) {
    var listing = new Listing();
    REGISTERED
        .matcher(log)
        .results()
        .forEach(match -> {
          listing.add(match.group(1), "type " + match.group(2));
          for (String label : match.group(3).strip().split(" ", -1)) {
            listing.add(match.group(1), "label " + label);
          }
        });
    String family = "";
    for (String line : page.lines().toList()) {
      if (line.startsWith("# TYPE ")) {
        String[] words = line.split(" ", -1);
        family = words[2];
        listing.add(family, "type " + words[3]);
      } else if (!line.startsWith("#")) {
        for (var label : LABEL.matcher(line).results().toList()) {
          if (!label.group(1).equals("le")) {
            listing.add(family, "label " + label.group(1));
          }
        }
      }
    }
    return listing;
  }
}
