package tocsin.pipeline;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.incident.Acknowledgement;
import tocsin.incident.Acknowledgements;
import tocsin.incident.Note;
import tocsin.incident.Notes;
import tocsin.incident.TakenGroups;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.notify.Flush;
import tocsin.notify.Notification;
import tocsin.notify.Responses;
import tocsin.oncall.ReceiverGraph;
import tocsin.routing.Route;

/// Who has a group, and what they have noted. Confined to the pipeline's loop.
public final class Responders implements Responses {
  /// Every alert of a notification has these texts.
  private static final int MAX_ANNOTATION = 300;

  private final Dependencies dependencies;
  private final Acknowledgements acks;
  private final Notes notes;
  private final TakenGroups taken;

  /// @param groups those that an alert is in
  /// @param members the alerts that share a route's group with one
  record Dependencies(
      EventLoop loop,
      Supplier<String> ids,
      Function<Fingerprint, @Nullable Alert> alerts,
      Function<Alert, List<TakenGroups.Group>> groups,
      BiFunction<Route, Alert, List<Alert>> members) {}

  Responders(Dependencies dependencies, Acknowledgements acks, Notes notes, TakenGroups taken) {
    this.dependencies = dependencies;
    this.acks = acks;
    this.notes = notes;
    this.taken = taken;
  }

  public TakenGroups takenGroups() {
    return taken;
  }

  public Notes notes() {
    return notes;
  }

  /// Those of some alerts that fire, and are in a scope.
  public List<Alert> firing(Collection<Fingerprint> ids, Optional<Scope> scope) {
    return firing(
        ids.stream().flatMap(id -> Stream.ofNullable(dependencies.alerts().apply(id))), scope);
  }

  private List<Alert> firing(Stream<Alert> alerts, Optional<Scope> scope) {
    Instant now = dependencies.loop().now();
    return alerts
        .filter(alert -> !alert.isResolved(now))
        .filter(alert -> scope.map(own -> own.contains(alert.labels())).orElse(true))
        .toList();
  }

  /// Some alerts, and the firing ones in a scope that share a group with them. A group whose
  /// receiver discards its alerts is no incident, and does not count.
  public List<Alert> withGroups(List<Alert> alerts, Optional<Scope> scope, ReceiverGraph reach) {
    var all = new LinkedHashMap<Fingerprint, Alert>();
    alerts.forEach(alert -> all.put(alert.fingerprint(), alert));
    groups(alerts)
        .forEach((group, members) -> {
          if (!reach.discards(group.route().receiver())) {
            firing(members.stream(), scope)
                .forEach(alert -> all.putIfAbsent(alert.fingerprint(), alert));
          }
        });
    return List.copyOf(all.values());
  }

  private Map<TakenGroups.Group, List<Alert>> groups(List<Alert> alerts) {
    var groups = new LinkedHashMap<TakenGroups.Group, List<Alert>>();
    for (Alert alert : alerts) {
      for (TakenGroups.Group group : dependencies.groups().apply(alert)) {
        groups.computeIfAbsent(group, _ -> dependencies.members().apply(group.route(), alert));
      }
    }
    return groups;
  }

  /// Adds a note to firing alerts, which counts as acting on their groups.
  public CompletionStage<Note> note(List<Alert> alerts, String by, String text) {
    CompletionStage<Note> stored = notes.add(dependencies.ids().get(), alerts, by, text);
    groups(alerts).forEach((group, members) -> taken.acted(group, members, by));
    return stored;
  }

  @Override
  public void cover(Flush flush, Supplier<Set<Fingerprint>> unmuted) {
    taken.flushed(
        new TakenGroups.Group(flush.key(), flush.route()), flush.now(), flush.alerts(), unmuted);
  }

  @Override
  public Labels annotations(Flush flush) {
    String holders = holders(firing(flush.alerts().stream(), Optional.empty()));
    List<Note> all = notes.of(flush.alerts());
    return holders.isEmpty() && all.isEmpty()
        ? Labels.EMPTY
        : Labels.of(
            Map.of(
                Notification.RESPONDERS,
                cut(holders),
                Notification.NOTE,
                all.isEmpty() ? "" : cut(all.getLast().words())));
  }

  /// Such as `ana has 3 of 4 alerts: Waiting for the database`; empty if none is acknowledged.
  String holders(List<Alert> firing) {
    var byPerson = new TreeMap<String, List<Acknowledgement>>();
    for (Alert alert : firing) {
      acks.of(alert)
          .ifPresent(ack -> byPerson.computeIfAbsent(ack.by(), _ -> new ArrayList<>()).add(ack));
    }
    var text = new StringJoiner("; ");
    byPerson.forEach((person, held) -> {
      String comment = Collections.max(held, Comparator.comparing(Acknowledgement::at)).comment();
      String share =
          firing.size() == 1
              ? "this alert"
              : held.size() + " of the group's " + firing.size() + " alerts";
      text.add(person + " has acknowledged " + share + (comment.isEmpty() ? "" : ": " + comment));
    });
    return text.toString();
  }

  static String cut(String text) {
    return text.codePointCount(0, text.length()) <= MAX_ANNOTATION
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_ANNOTATION - 1)) + "…";
  }
}
