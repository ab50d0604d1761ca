package tocsin.server.cli.config;

import static tocsin.labels.Quoting.quote;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import tocsin.config.SecretFile;
import tocsin.config.alertmanager.TeamRoutesReader;
import tocsin.oncall.ReceiverGraph;
import tocsin.oncall.StepFilter;
import tocsin.pipeline.ConfiguredReach;
import tocsin.routing.Route;
import tocsin.server.files.JoinedFiles;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;

/// The notes of `check-config` on what is defined and not used, or named and not here. Each is
/// often deliberate, so none is a warning.
final class UnusedNotes {
  /// Published configurations keep a receiver of this name for later use.
  private static final String DISCARDING = "null";

  private static final Pattern PAGING_NAME =
      Pattern.compile(
          "page|on.?call|opsgenie|slack|mail|teams|telegram|sms|critical",
          Pattern.CASE_INSENSITIVE);

  private UnusedNotes() {}

  /// @param config the `alertmanager.yml` that was checked
  static List<String> of(Path config, JoinedFiles files) {
    var notes = new ArrayList<String>();
    Path beside = config.resolveSibling("tocsin.yml");
    if (files.server().own().path().isEmpty() && Files.isRegularFile(beside)) {
      notes.add(
          beside
              + " was not checked, and a server will not read it either, unless it"
              + " gets --tocsin.config="
              + beside);
    }
    Fields top =
        Fields.of(TeamRoutesReader.of(files.server().routing()).serverDocument(), new Problems());
    addUnused(
        top.items("receivers"),
        usedReceivers(files),
        "receiver %s gets no alerts, because no route, step or fallback names it; name it"
            + " in a route, or remove it",
        notes);
    addOnReceivers(top.items("receivers"), files, notes);
    var intervals = new HashSet<String>();
    files
        .pipeline()
        .route()
        .walk(route -> {
          intervals.addAll(route.muteTimeIntervals());
          intervals.addAll(route.activeTimeIntervals());
        });
    files.onCall().filters().flatMap(StepFilter::intervals).forEach(intervals::add);
    for (String section : List.of("mute_time_intervals", "time_intervals")) {
      addUnused(
          top.items(section),
          intervals,
          "time interval %s has no effect, because no route names it; add it to a route's"
              + " mute_time_intervals or active_time_intervals, or remove it",
          notes);
    }
    List<String> missing =
        files.server().secrets().stream()
            .filter(secret -> secret.state() == SecretFile.State.MISSING)
            .map(secret -> quote(secret.field().text()))
            .distinct()
            .toList();
    if (!missing.isEmpty()) {
      notes.add(
          "the server needs these secret files, which are not on this machine: "
              + String.join(", ", missing));
    }
    return notes.stream().map(note -> "Note: " + note).toList();
  }

  /// Notes a default receiver that a catch-all route hides, and a receiver that is named as if it
  /// paged, but discards.
  private static void addOnReceivers(
      List<YamlNode> definitions, JoinedFiles files, List<String> notes) {
    Route root = files.pipeline().route();
    var belowRoot = new HashSet<String>();
    root.children().forEach(child -> belowRoot.addAll(ConfiguredReach.routed(child)));
    boolean hasCatchAll =
        root.children().stream().anyMatch(child -> child.matchers().isEmpty() && child.continues());
    ReceiverGraph reach = files.reach();
    for (YamlNode item : definitions) {
      String name = name(item);
      boolean isRouted = belowRoot.contains(name);
      if (reach.discards(name)) {
        if (isRouted && PAGING_NAME.matcher(name).find()) {
          notes.add(
              at(
                  item,
                  "receiver "
                      + quote(name)
                      + " has no integration, so the alerts of its routes are"
                      + " discarded; add one, or route them to \"null\""));
        }
      } else if (hasCatchAll && !isRouted && name.equals(root.receiver())) {
        notes.add(
            at(
                item,
                "the default receiver "
                    + quote(name)
                    + " gets no alerts, because a child route matches them all,"
                    + " and continue does not return to the parent; add a last"
                    + " route to it"));
      }
    }
  }

  private static String name(YamlNode definition) {
    return Fields.of(definition, new Problems()).text("name", "");
  }

  private static String at(YamlNode item, String message) {
    return new Problems.Problem(item.file(), item.line(), "", message).toString();
  }

  private static Set<String> usedReceivers(JoinedFiles files) {
    var used = new HashSet<>(ConfiguredReach.routed(files.pipeline().route()));
    used.addAll(files.reach().othersOfAll(used));
    files.onCall().schedules().values().forEach(schedule -> used.add(schedule.fallback()));
    files
        .onCall()
        .people()
        .forEach(person -> person.contacts().forEach(to -> used.add(to.receiver())));
    used.add(DISCARDING);
    return used;
  }

  private static void addUnused(
      List<YamlNode> definitions, Set<String> used, String message, List<String> notes) {
    for (YamlNode item : definitions) {
      String name = name(item);
      if (!used.contains(name)) {
        notes.add(at(item, message.replace("%s", quote(name))));
      }
    }
  }
}
