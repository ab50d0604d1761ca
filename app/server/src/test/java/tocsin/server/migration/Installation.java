package tocsin.server.migration;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;

import tocsin.ports.FreePort;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.wiring.Assembly;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// Members in this JVM and Alertmanager processes, which share a configuration and a webhook
/// receiver.
public final class Installation implements AutoCloseable {
    private final Path root;
    private final HttpServer receiver;
    private final List<String> pages = new CopyOnWriteArrayList<>();
    private final Map<Endpoint, Runnable> running = new HashMap<>();

    public Installation(Path root) throws IOException {
        this.root = root;
        receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        receiver.createContext(
                "/",
                exchange -> {
                    JsonNode page = new ObjectMapper().readTree(exchange.getRequestBody());
                    pages.add(
                            page.at("/groupLabels/alertname").asText()
                                    + " "
                                    + page.path("status").asText());
                    exchange.sendResponseHeaders(200, -1);
                    exchange.close();
                });
        receiver.start();
        configure("");
    }

    void configure(String furtherWebhooks) throws IOException {
        Files.writeString(
                root.resolve("alertmanager.yml"),
                """
                route:
                  receiver: team.pager
                  group_by: [alertname]
                  group_wait: 1s
                  group_interval: 1s
                  routes: [{matchers: ['instance=~".+"'], match_re: {alertname: '.*'}}]
                receivers:
                - name: team.pager
                  webhook_configs: [{url: 'http://127.0.0.1:%d/'}%s]
                """
                        .formatted(receiver.getAddress().getPort(), furtherWebhooks));
    }

    /// The notifications received, as `alertname status`.
    public List<String> pages() {
        return List.copyOf(pages);
    }

    private List<String> flags(String data, Endpoint api, String clusterAddress) {
        return new ArrayList<>(
                List.of(
                        "--config.file=" + root.resolve("alertmanager.yml"),
                        "--storage.path=" + root.resolve(data),
                        "--web.external-url=" + api.url(),
                        "--web.listen-address=127.0.0.1:" + api.port(),
                        "--cluster.listen-address=" + clusterAddress));
    }

    /// Starts the Alertmanager that the property `tocsin.alertmanager` names, or the one on the
    /// PATH.
    Endpoint alertmanager(String data) throws Throwable {
        var api = new Endpoint(FreePort.find());
        List<String> command = flags(data, api, "");
        command.addFirst(System.getProperty("tocsin.alertmanager", "prometheus-alertmanager"));
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(root.resolve("alertmanager.log").toFile())
                        .start();
        running.put(
                api,
                () -> {
                    process.destroy();
                    process.onExit().join();
                });
        Endpoint.eventually(() -> api.get("/-/ready"));
        return api;
    }

    public Endpoint tocsin(String data, String... more) throws Exception {
        return tocsin(new Endpoint(FreePort.find()), data, "", more);
    }

    Endpoint tocsin(Endpoint api, String data, String clusterAddress, String... more)
            throws Exception {
        List<String> flags = flags(data, api, clusterAddress);
        flags.addAll(List.of(more));
        var lifecycle = new Lifecycle();
        running.put(api, lifecycle::close);
        var request =
                (CommandLineReader.Request.Serve)
                        CommandLineReader.read(flags.toArray(String[]::new));
        Assembly.open(request.options(), lifecycle);
        return api;
    }

    /// Starts a member for each data directory, and waits until all have settled.
    public List<Endpoint> cluster(String... directories) throws Throwable {
        List<String> addresses =
                Stream.of(directories).map(_ -> "127.0.0.1:" + FreePort.find()).toList();
        String[] peers =
                addresses.stream()
                        .map(address -> "--cluster.peer=" + address)
                        .toArray(String[]::new);
        var members = new ArrayList<Endpoint>();
        for (int i = 0; i < directories.length; i++) {
            members.add(
                    tocsin(new Endpoint(FreePort.find()), directories[i], addresses.get(i), peers));
        }
        for (Endpoint member : members) {
            Endpoint.eventually(() -> {
                JsonNode cluster = member.json("/api/v2/status").path("cluster");
                assertThat(cluster.path("status").asText()).isEqualTo("ready");
                assertThat(cluster.path("peers")).hasSameSizeAs(directories);
            });
        }
        return members;
    }

    public void stop(Endpoint api) {
        running.remove(api).run();
    }

    /// Fires and resolves an alert. Groups that already exist are flushed in the meantime.
    public void awaitFlushes(Endpoint api, String canary) throws Throwable {
        api.fire(canary + "/1");
        Endpoint.eventually(() -> assertThat(pages()).contains(canary + " firing"));
        api.resolve(canary + "/1");
        Endpoint.eventually(() -> assertThat(pages()).contains(canary + " resolved"));
        pages.removeIf(page -> page.startsWith(canary));
    }

    @Override
    public void close() {
        running.values().forEach(Runnable::run);
        receiver.stop(0);
    }
}
