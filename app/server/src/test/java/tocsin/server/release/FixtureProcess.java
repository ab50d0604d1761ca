package tocsin.server.release;

import tocsin.ports.FreePort;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.remote.Transport;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/// A server that a generator of fixtures starts on loopback, and an HTTP client for it.
final class FixtureProcess {
    private final HttpClient client = HttpClient.newHttpClient();
    private final String address = "127.0.0.1:" + FreePort.find();
    private final Path directory;
    private final List<String> command;
    private Process process;

    FixtureProcess(Path directory, String... command) {
        this.directory = directory;
        this.command = List.of(command);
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
        var line = new ArrayList<>(List.of(command.getFirst()));
        line.addAll(List.of(arguments));
        line.add("--alertmanager.url=" + url());
        if (launch(line).waitFor() != 0) {
            throw new IllegalStateException(line + " failed");
        }
    }

    private Process launch(List<String> line) throws IOException {
        var builder = new ProcessBuilder(line).directory(directory.toFile()).inheritIO();
        builder.environment().put("TOCSIN_NO_BUILD", "1");
        return builder.start();
    }

    void stop() throws InterruptedException {
        process.destroy();
        process.waitFor();
    }

    void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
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

    /// Saves the response to a POST.
    void download(String path, Path file) throws Exception {
        var response =
                client.send(
                        request(path).POST(HttpRequest.BodyPublishers.noBody()).build(),
                        HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() != 200) {
            throw new IOException(response.toString());
        }
        Files.write(file, response.body());
    }

    /// Posts a document to the configuration API.
    void upload(String path, String tenant, String yaml) throws Exception {
        send(
                request(path)
                        .header("X-Scope-OrgID", tenant)
                        .POST(HttpRequest.BodyPublishers.ofString(yaml)));
    }

    String get(String path) throws Exception {
        return send(request(path));
    }

    void post(String path, String json) throws Exception {
        send(
                request(path)
                        .header("Content-Type", "application/json")
                        .POST(HttpRequest.BodyPublishers.ofString(json)));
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
                        .POST(
                                HttpRequest.BodyPublishers.ofByteArray(
                                        Transport.packed(message.toBytes()))));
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
        return HttpRequest.newBuilder(URI.create(url() + path));
    }

    private String send(HttpRequest.Builder request) throws Exception {
        var response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        if (response.statusCode() >= 400) {
            throw new IOException(response + ": " + response.body());
        }
        return response.body();
    }
}
