package tocsin.server.release;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import tocsin.net.FreePort;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.remote.Transport;

/// A server that a generator of fixtures starts on loopback, and an HTTP client for it.
final class FixtureProcess {
  private final HttpClient client = HttpClient.newHttpClient();
  private final String address = "127.0.0.1:" + FreePort.find();
  private final Path directory;
  private final List<String> command;
  private Process process;
  private Optional<String> session = Optional.empty();

  FixtureProcess(Path directory, String... command) {
    this.directory = directory;
    this.command = List.of(command);
  }

  /// The member whose data becomes the fixture.
  static FixtureProcess member(String launcher, Path directory) {
    return member(launcher, directory, "fixture", "data", "127.0.0.1:" + FreePort.find());
  }

  static FixtureProcess member(
      String launcher, Path directory, String name, String data, String clusterAddress) {
    return new FixtureProcess(
        directory,
        launcher,
        "--config.file=alertmanager.yml",
        "--tocsin.config=tocsin.yml",
        "--storage.path=" + data,
        "--cluster.listen-address=" + clusterAddress,
        "--cluster.peer-name=" + name);
  }

  /// Writes a file into the server's working directory.
  void write(String name, String text) throws IOException {
    Files.createDirectories(directory.resolve(name).getParent());
    Files.writeString(directory.resolve(name), text);
  }

  /// Starts the server with additional flags, and waits until it is ready.
  void start(String... flags) throws Exception {
    var line = new ArrayList<>(command);
    line.add("--web.listen-address=" + address);
    line.add("--web.external-url=http://tocsin.example");
    line.add("--log.level=warn");
    line.addAll(List.of(flags));
    process = launch(line);
    await(
        "readiness",
        () -> {
          if (!process.isAlive()) {
            throw new IllegalStateException(line + " exited during start-up");
          }
          return !get("/-/ready").isEmpty();
        });
  }

  /// Runs a subcommand of the same program against the server.
  void run(String... arguments) throws Exception {
    var line = new ArrayList<>(List.of(arguments));
    line.add("--alertmanager.url=" + url());
    runOffline(line.toArray(String[]::new));
  }

  /// Runs a subcommand that needs no server.
  void runOffline(String... arguments) throws Exception {
    var line = new ArrayList<>(List.of(command.getFirst()));
    line.addAll(List.of(arguments));
    if (launch(line).waitFor() != 0) {
      throw new IllegalStateException(line + " failed");
    }
  }

  private Process launch(List<String> line) throws IOException {
    var builder = new ProcessBuilder(line).directory(directory.toFile()).inheritIO();
    builder.environment().put("TOCSIN_NO_BUILD", "1");
    builder.environment().put("TOCSIN_NO_AOT", "1");
    return builder.start();
  }

  void stop() throws InterruptedException {
    process.destroy();
    process.waitFor();
  }

  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /// Sends a cookie with all later requests.
  void logIn(String cookie) {
    session = Optional.of(cookie);
  }

  String url() {
    return "http://" + address;
  }

  /// Writes `data.zip`. It is an archive because a head chunk file is 32 MiB of mostly zeros.
  ///
  /// @param origin the time to which the generator's timestamps are relative
  void archive(Instant origin) throws IOException {
    try (var zip = new ZipOutputStream(Files.newOutputStream(directory.resolve("data.zip")));
        Stream<Path> files = Files.walk(directory.resolve("data"))) {
      zip.putNextEntry(new ZipEntry("fixture.properties"));
      zip.write(
          "origin=%s\nstopped=%s\ndirectory=%s\n"
              .formatted(origin, Instant.now(), directory.toRealPath())
              .getBytes(StandardCharsets.UTF_8));
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        zip.putNextEntry(new ZipEntry(directory.relativize(file).toString()));
        Files.copy(file, zip);
      }
    }
  }

  /// Writes `backup.zip`, with samples.
  void backUp() throws Exception {
    var response =
        client.send(
            request("/api/tocsin/v1/backup?samples=true")
                .POST(HttpRequest.BodyPublishers.noBody())
                .build(),
            HttpResponse.BodyHandlers.ofByteArray());
    if (response.statusCode() != 200) {
      throw new IOException(response.toString());
    }
    Files.write(directory.resolve("backup.zip"), response.body());
  }

  /// Posts a document to the configuration API.
  void upload(String path, String tenant, String yaml) throws Exception {
    upload("POST", path, tenant, yaml);
  }

  void upload(String method, String path, String tenant, String yaml) throws Exception {
    send(
        request(path)
            .header("X-Scope-OrgID", tenant)
            .method(method, HttpRequest.BodyPublishers.ofString(yaml)));
  }

  String get(String path) throws Exception {
    return send(request(path));
  }

  String post(String path, String json) throws Exception {
    return send(
        request(path)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json)));
  }

  void postWithToken(String path, String token, String json) throws Exception {
    send(
        request(path)
            .header("Authorization", "Bearer " + token)
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(json)));
  }

  /// Posts an alert that fires for a day.
  void alert(String... labels) throws Exception {
    alert(Instant.now().plus(Duration.ofDays(1)), labels);
  }

  void alert(Instant end, String... labels) throws Exception {
    var pairs = new StringJoiner(", ");
    for (int i = 0; i < labels.length; i += 2) {
      pairs.add("\"%s\": \"%s\"".formatted(labels[i], labels[i + 1]));
    }
    post(
        "/api/v2/alerts",
        "[{\"labels\": {%s}, \"startsAt\": \"%s\", \"endsAt\": \"%s\"}]"
            .formatted(pairs, Collections.min(List.of(Instant.now(), end)), end));
  }

  /// Silences an alert for a day.
  void silence(String name) throws Exception {
    silence(name, Instant.now(), "ann", "maintenance");
  }

  void silence(String pattern, Instant start, String author, String comment) throws Exception {
    post(
        "/api/v2/silences",
        """
        {"matchers": [{"name": "alertname", "value": "%s", "isRegex": true}],
         "startsAt": "%s", "endsAt": "%s", "createdBy": "%s", "comment": "%s"}
        """
            .formatted(pattern, start, start.plus(Duration.ofDays(1)), author, comment));
  }

  void awaitDelivery(String alert) throws Exception {
    awaitText(history(alert), "\"delivered\"");
  }

  /// The path of an alert's events.
  static String history(String alert) {
    return "/api/tocsin/v1/history?filter=alertname%3D" + alert;
  }

  /// Submits a form of the console.
  void submit(String path, String form) throws Exception {
    send(
        request(path)
            .header("Content-Type", "application/x-www-form-urlencoded")
            .header("Origin", "http://tocsin.example")
            .POST(HttpRequest.BodyPublishers.ofString(form)));
  }

  void delete(String path) throws Exception {
    send(request(path).DELETE());
  }

  void remoteWrite(ProtoOut... series) throws Exception {
    var message = new ProtoOut(1024);
    for (ProtoOut each : series) {
      message.message(1, each);
    }
    send(
        request("/api/v1/write")
            .header("Content-Type", "application/x-protobuf")
            .header("Content-Encoding", "snappy")
            .POST(HttpRequest.BodyPublishers.ofByteArray(Transport.packed(message.toBytes()))));
  }

  /// Waits until the response to a GET contains `text`.
  void awaitText(String path, String text) throws Exception {
    await(text + " in " + path, () -> get(path).contains(text));
  }

  static void await(String what, Callable<Boolean> condition) throws Exception {
    IOException last = null;
    for (int attempt = 0; attempt < 2000; attempt++) {
      try {
        if (condition.call()) {
          return;
        }
      } catch (IOException e) {
        last = e;
      }
      Thread.sleep(100);
    }
    throw new IllegalStateException("timed out waiting for " + what, last);
  }

  private HttpRequest.Builder request(String path) {
    var request = HttpRequest.newBuilder(URI.create(url() + path)).timeout(Duration.ofMinutes(1));
    session.ifPresent(cookie -> request.header("Cookie", cookie));
    return request;
  }

  private String send(HttpRequest.Builder request) throws Exception {
    var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() >= 400) {
      throw new IOException(response + ": " + response.body());
    }
    return response.body();
  }
}
