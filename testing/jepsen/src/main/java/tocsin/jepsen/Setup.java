package tocsin.jepsen;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.RemoteStorage;
import tocsin.jepsen.process.WebhookSink;
import tocsin.jepsen.workload.EventWorkload;

/// The configuration files of a run.
final class Setup {
  /// The metric that each rule group records.
  static final String TICK = "jepsen_tick";

  /// The number of rule groups. Each has one pending alert.
  static final int RULE_GROUPS = 3;

  private static final String GROUP_WAIT = "1s";
  private static final String GROUP_INTERVAL = "5s";
  private static final String REPEAT_INTERVAL = "1h";

  /// The settings that differ from the defaults, for every product.
  static final String TIMING =
      "%s, group_wait %s, group_interval %s, repeat_interval %s"
          .formatted(Product.PEER_TIMEOUT, GROUP_WAIT, GROUP_INTERVAL, REPEAT_INTERVAL);

  private Setup() {}

  /// Routes to one webhook, except for the alerts of the durability workload.
  static Path routes(Path folder, WebhookSink sink) {
    return write(
        folder,
        "alertmanager.yml",
        """
        route:
          receiver: sink
          group_by: [alertname, dedup_key]
          group_wait: %s
          group_interval: %s
          repeat_interval: %s
          routes:
            - receiver: nobody
              matchers: [alertname=~"alerts-.+"]
        receivers:
          - name: nobody
          - name: sink
            webhook_configs:
              - url: %s
        """
            .formatted(GROUP_WAIT, GROUP_INTERVAL, REPEAT_INTERVAL, sink.url()));
  }

  /// Writes rules that are always true and use a remote storage. Returns the flags that load them.
  ///
  /// @param withEvents whether to add an event sender, which older releases may not know
  static List<String> rules(Path folder, RemoteStorage storage, boolean withEvents) {
    String senders =
        "event_senders: {%s: {routing_key: '%s'}}".formatted(EventWorkload.NAME, EventWorkload.KEY);
    var rules = new StringBuilder("groups:\n");
    for (int i = 0; i < RULE_GROUPS; i++) {
      rules.append(
          """
            - name: beat-%1$d
              interval: 1s
              rules:
                - record: %2$s
                  expr: vector(1)
                  labels: {beat: '%1$d'}
                - alert: Patience
                  expr: vector(1)
                  for: 6h
                  labels: {beat: '%1$d'}
          """
              .formatted(i, TICK));
    }
    write(folder, "rules.yml", rules.toString());
    Path file =
        write(
            folder,
            "tocsin.yml",
            """
            rule_files: [rules.yml]
            storages:
              - name: elsewhere
                query: {urls: [%1$s]}
                write: {url: %1$s/api/v1/write}
            storage: {rules: elsewhere}
            evaluation: {query_offset: 0s}
            %2$s
            """
                .formatted(storage.url(), withEvents ? senders : ""));
    return List.of("--tocsin.config=" + file);
  }

  private static Path write(Path folder, String name, String text) {
    try {
      Files.createDirectories(folder);
      return Files.writeString(folder.resolve(name), text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
