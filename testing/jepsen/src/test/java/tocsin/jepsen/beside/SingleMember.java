package tocsin.jepsen.beside;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Launcher;
import tocsin.jepsen.process.Waiting;
import tocsin.net.FreePort;

/// A single real member with a webhook receiver.
public final class SingleMember implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private final NoteSink sink = new NoteSink();
  private final Path config;
  private final Daemon daemon;
  private final int port = FreePort.find();

  /// Starts it and waits until it is ready.
  ///
  /// @param text the configuration, with `SINK` where the sink's URL belongs
  public SingleMember(Path folder, String text) throws IOException {
    config = folder.resolve("alertmanager.yml");
    write(text);
    var line = new ArrayList<>(Launcher.command());
    line.add("--config.file=" + config);
    line.add("--storage.path=" + folder.resolve("data"));
    line.add("--web.listen-address=127.0.0.1:" + port);
    line.add("--cluster.listen-address=");
    daemon = new Daemon("tocsin", folder.resolve("log"), line);
    daemon.start();
    Waiting.until("it is ready", TIMEOUT, () -> Http.get(uri("/-/ready")).status() == 200);
  }

  private void write(String text) throws IOException {
    Files.writeString(config, text.replace("SINK", sink.url()));
  }

  public void reload(String text) throws IOException {
    write(text);
    Http.post(uri("/-/reload"), "").required();
  }

  public URI uri(String path) {
    return URI.create("http://127.0.0.1:" + port + path);
  }

  /// The notifications, by receiver and group.
  public Map<String, List<String>> notifications() {
    return sink.byGroup();
  }

  /// Waits for a condition on the notifications.
  public void until(String what, Predicate<Map<String, List<String>>> notifications) {
    Waiting.until(what, TIMEOUT, () -> notifications.test(notifications()));
  }

  @Override
  public void close() {
    daemon.close();
    sink.close();
  }
}
