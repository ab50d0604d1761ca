package tocsin.benchmarks.promql;

import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Collectors;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// The address and process of a measured server.
final class Server {
  /// The tag of `timeseries` in a write request.
  private static final int SERIES = 1 << 3 | 2;

  private final HttpClient client = HttpClient.newHttpClient();
  private final String address;
  private final String pid;

  /// Parses `http://host:port,pid`.
  Server(String addressAndPid) {
    int comma = addressAndPid.indexOf(',');
    address = addressAndPid.substring(0, comma);
    pid = addressAndPid.substring(comma + 1);
  }

  /// Encodes labels, which must be sorted by name, for remote write.
  static byte[] labels(String... pairs) {
    return SeriesProto.series(pairs).toBytes();
  }

  /// Adds a series with samples to a message.
  static void series(ByteOut message, byte[] labels, long[] times, double[] values) {
    var samples = new ProtoOut(32 * times.length);
    for (int i = 0; i < times.length; i++) {
      SeriesProto.addSample(samples, times[i], values[i]);
    }
    byte[] body = samples.toBytes();
    message.u8(SERIES).uvarint(labels.length + body.length).raw(labels).raw(body);
  }

  void write(ByteOut message) throws IOException, InterruptedException {
    byte[] packed = SeriesProto.compress(message.array(), message.size());
    var request =
        HttpRequest.newBuilder(URI.create(address + "/api/v1/write"))
            .header("Content-Encoding", "snappy")
            .header("Content-Type", "application/x-protobuf")
            .header("X-Prometheus-Remote-Write-Version", "0.1.0")
            .POST(HttpRequest.BodyPublishers.ofByteArray(packed))
            .build();
    var response = client.send(request, BodyHandlers.ofString());
    if (response.statusCode() / 100 != 2) {
      throw new IOException(response.statusCode() + ": " + response.body());
    }
  }

  void reload() throws IOException, InterruptedException {
    send(
        HttpRequest.newBuilder(URI.create(address + "/-/reload"))
            .POST(HttpRequest.BodyPublishers.noBody()));
  }

  String get(String path) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(URI.create(address + path)));
  }

  private String send(HttpRequest.Builder request) throws IOException, InterruptedException {
    var response = client.send(request.build(), BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(response.uri() + ": " + response.statusCode() + " " + response.body());
    }
    return response.body();
  }

  /// Returns the size of the response, or throws if the request fails.
  long ask(String path, Map<String, String> parameters) throws IOException, InterruptedException {
    String form =
        parameters.entrySet().stream()
            .map(each ->
                each.getKey() + "=" + URLEncoder.encode(each.getValue(), StandardCharsets.UTF_8))
            .collect(Collectors.joining("&"));
    var request =
        HttpRequest.newBuilder(URI.create(address + "/api/v1/" + path))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString(form))
            .build();
    var response = client.send(request, BodyHandlers.ofByteArray());
    if (response.statusCode() != 200) {
      String output = new String(response.body(), StandardCharsets.UTF_8);
      throw new IOException(
          parameters + ": " + output.substring(0, Math.min(300, output.length())));
    }
    return response.body().length;
  }

  /// User and system time.
  double cpuSeconds() throws IOException {
    String stat = Files.readString(Path.of("/proc", pid, "stat"));
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / 100.0;
  }

  /// The peak resident size.
  long peakMegabytes() throws IOException {
    return Files.readAllLines(Path.of("/proc", pid, "status")).stream()
        .filter(line -> line.startsWith("VmHWM"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) / 1024)
        .findFirst()
        .orElse(0);
  }
}
