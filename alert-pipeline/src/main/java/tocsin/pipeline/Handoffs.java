package tocsin.pipeline;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import tocsin.alert.Alert;
import tocsin.alert.DirectAlerts;
import tocsin.alert.Places;
import tocsin.dispatch.Dispatcher;
import tocsin.incident.Note;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.notify.Integration;
import tocsin.oncall.BuiltInAlerts;
import tocsin.oncall.Person;
import tocsin.oncall.ReceiverGraph;
import tocsin.oncall.Schedule;
import tocsin.receipt.FollowUp;

/// Tells the person who takes over a schedule what is open. An acknowledged alert pages nobody, so
/// nothing else would. Confined to the pipeline's loop.
public record Handoffs(AlertPipeline pipeline, InstantSource clock) {
  private static final int MAX_LISTED = 20;
  private static final int MAX_NAMES = 3;

  /// A group with firing alerts that nothing mutes.
  ///
  /// @param holders who has acknowledged them, or empty
  /// @param note the latest one, or empty
  public record OpenGroup(Labels labels, String title, String holders, String note) {
    String line() {
      return title
          + ". "
          + (holders.isEmpty() ? "Nobody has acknowledged it" : holders)
          + (note.isEmpty() ? "" : ". Note by " + note);
    }
  }

  /// The groups in a scope whose steps lead to a schedule, the acknowledged ones first.
  public List<OpenGroup> open(String schedule, Optional<Scope> scope) {
    Instant now = clock.instant();
    ReceiverGraph reach = pipeline.onCallHost().reach();
    var open = new ArrayList<OpenGroup>();
    for (Views.GroupStand stand :
        pipeline
            .views()
            .groups(receiver -> reach.of(receiver.name(), now).schedules().contains(schedule))) {
      Dispatcher.Snapshot group = stand.group();
      List<Alert> firing =
          pipeline
              .responders()
              .firing(group.alerts().stream().map(Alert::fingerprint).toList(), scope)
              .stream()
              .filter(alert ->
                  !pipeline.views().isMuted(alert.labels(), group.key(), group.route().receiver()))
              .toList();
      if (!firing.isEmpty() && !DirectAlerts.isHandoff(group.key())) {
        String note =
            pipeline.responders().notes().writtenOn(firing).stream()
                .filter(each -> each.isVisibleTo(scope))
                .reduce((_, later) -> later)
                .map(Note::words)
                .orElse("");
        open.add(
            new OpenGroup(
                group.labels(),
                title(group.labels(), firing),
                Responders.cut(pipeline.responders().holders(firing)),
                Responders.cut(note)));
      }
    }
    open.sort(
        Comparator.comparing((OpenGroup each) -> each.holders().isEmpty())
            .thenComparing(OpenGroup::title));
    return open;
  }

  private static String title(Labels group, List<Alert> firing) {
    List<String> names = firing.stream().map(Alert::title).distinct().sorted().toList();
    String place = Places.of(group);
    return Responders.cut(
        String.join(", ", names.subList(0, Math.min(names.size(), MAX_NAMES)))
            + (names.size() > MAX_NAMES ? ", …" : "")
            + (place.isEmpty() ? "" : " in " + place)
            + " ("
            + firing.size()
            + " firing)");
  }

  /// Sends one message, if something acknowledged is open and the person has a quiet receiver.
  public void tell(Schedule schedule, Person person, BuiltInAlerts notices) {
    List<OpenGroup> open = open(schedule.name(), Optional.empty());
    Optional<String> receiver =
        person.contacts().stream().map(Person.Contact::receiver).filter(this::isQuiet).findFirst();
    if (receiver.isEmpty() || open.stream().allMatch(each -> each.holders().isEmpty())) {
      return;
    }
    String more =
        open.size() > MAX_LISTED
            ? "\nThe on-call page has " + (open.size() - MAX_LISTED) + " more."
            : "";
    notices.announce(
        schedule
            .reporting()
            .labels()
            .with(Labels.ALERT_NAME, DirectAlerts.HANDOFF)
            .with("severity", "info")
            .with("schedule", schedule.name())
            .with("person", person.name())
            .with(DirectAlerts.RECEIVER, receiver.get()),
        Labels.of(
            "summary",
            "You are on call for %s, with %d open %s"
                .formatted(schedule.name(), open.size(), open.size() == 1 ? "group" : "groups"),
            "description",
            open.stream()
                .limit(MAX_LISTED)
                .map(OpenGroup::line)
                .collect(Collectors.joining("\n", "", more))));
  }

  /// Whether a receiver neither rings a phone nor opens an incident.
  private boolean isQuiet(String receiver) {
    return pipeline.config().receivers().stream()
        .filter(each -> each.name().equals(receiver) && !each.integrations().isEmpty())
        .anyMatch(each -> each.integrations().stream().noneMatch(Handoffs::isLoud));
  }

  private static boolean isLoud(Integration integration) {
    return integration.closesIncidents()
        || integration.followUp().flatMap(FollowUp::phone).isPresent();
  }
}
