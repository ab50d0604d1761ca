package tocsin.storage.read;

import java.io.IOException;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tocsin.labels.Labels;

/// The format that a scraper asked for.
public final class Exposition {
  private static final String PROTOBUF = "application/vnd.google.protobuf";
  private static final String FAMILY = "io.prometheus.client.MetricFamily";

  private final boolean protobuf;
  private final NameEscaping escaping;

  private Exposition(boolean protobuf, NameEscaping escaping) {
    this.protobuf = protobuf;
    this.escaping = escaping;
  }

  /// Chooses the first supported format among media ranges, and text if there is none.
  ///
  /// @param accepted the items of an `Accept` header, best first
  public static Exposition negotiate(List<String> accepted) {
    NameEscaping escaping = NameEscaping.UNDERSCORES;
    for (String range : accepted) {
      String type = range.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
      Map<String, String> parameters = parameters(range);
      escaping = NameEscaping.named(parameters.getOrDefault("escaping", "")).orElse(escaping);
      boolean protobuf =
          type.equals(PROTOBUF)
              && FAMILY.equals(parameters.get("proto"))
              && "delimited".equals(parameters.get("encoding"));
      if (protobuf || type.equals("text/plain")) {
        return new Exposition(protobuf, escaping);
      }
    }
    return new Exposition(false, escaping);
  }

  private static Map<String, String> parameters(String range) {
    var parameters = new HashMap<String, String>();
    for (String parameter : range.split(";", -1)) {
      String[] pair = parameter.split("=", 2);
      if (pair.length == 2) {
        parameters.put(pair[0].strip(), pair[1].strip());
      }
    }
    return parameters;
  }

  /// The `Content-Type` of the response.
  public String contentType() {
    String type =
        protobuf
            ? PROTOBUF + "; proto=" + FAMILY + "; encoding=delimited"
            : "text/plain; version=0.0.4; charset=utf-8";
    return type + "; escaping=" + escaping.parameter();
  }

  /// Writes samples that are grouped by metric.
  public void write(List<FederatedSample> samples, Labels external, OutputStream out)
      throws IOException {
    if (protobuf) {
      new ProtobufExposition(escaping, external).write(samples, out);
    } else {
      new TextExposition(escaping, external).write(samples, out);
    }
  }
}
