package tocsin.server.reload;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import tocsin.events.EventSender;
import tocsin.files.LastValidFiles;
import tocsin.labels.Quoting;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.ConfiguredReach;
import tocsin.server.member.configuration.Configuration;

/// What a rollback to Alertmanager would break in the running configuration. A member keeps this in
/// its data directory, because `tocsin export` often runs where the configuration is not mounted.
public record RollbackWarnings(Path data) {
  private static final String NAME = "warnings";

  private LastValidFiles store() {
    return new LastValidFiles(data.resolve("rollback"));
  }

  /// Those of the last configuration that a member loaded here.
  public List<String> read() {
    return store().read(NAME).orElse("").lines().toList();
  }

  /// Stores those of a configuration whose `alertmanager.yml` is `file`.
  public void write(Configuration loaded, Path file) {
    var warnings = new ArrayList<String>();
    ReceiverGraph reach = loaded.reach();
    for (String name : ConfiguredReach.routed(loaded.routing().pipeline().route())) {
      if (reach.integrations(name).isEmpty() && !reach.discards(name)) {
        warnings.add(
            "Receiver %s pages only through escalations and schedules, so Alertmanager will drop its alerts. Give it an integration first"
                .formatted(Quoting.quote(name)));
      }
    }
    if (reach.names().stream().anyMatch(name -> !reach.others(name).isEmpty())) {
      warnings.add("Escalations, schedules and fallbacks end. Alertmanager has none");
    }
    Set<String> heartbeats = new TreeSet<>(loaded.onCall().heartbeats().keySet());
    if (!heartbeats.isEmpty()) {
      warnings.add(
          "These heartbeats end, and nothing will notice a missing ping: "
              + String.join(", ", heartbeats));
    }
    List<String> senders =
        loaded.settings().eventSenders().stream().map(EventSender::name).sorted().toList();
    if (!senders.isEmpty()) {
      warnings.add(
          "Alertmanager accepts no events, so these event senders will page nobody, and their open"
              + " alerts will not be resolved: "
              + String.join(", ", senders));
    }
    List<String> keys = loaded.routing().ownKeys();
    if (!keys.isEmpty()) {
      warnings.add(
          "Alertmanager will refuse %s. Remove Tocsin's own keys: %s"
              .formatted(file, String.join(", ", keys)));
    }
    if (!warnings.equals(read())) {
      store().write(NAME, String.join("\n", warnings));
    }
  }
}
