package tocsin.layout.internal;

import tocsin.alert.Alert;
import tocsin.alert.internal.Severity;
import tocsin.duration.DurationText;
import tocsin.integration.AlertReference;
import tocsin.integration.CommonLabels;
import tocsin.integration.Urls;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.layout.internal.Message.Change;
import tocsin.layout.internal.Message.Item;
import tocsin.layout.internal.Message.Section;
import tocsin.layout.internal.Message.Tone;
import tocsin.notify.Notification;
import tocsin.notify.internal.SendDetails;
import tocsin.receipt.internal.Urgency;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Chooses and orders the content of one [Message].
final class Composer {
    private static final int MAX_ITEMS = 10;

    /// The bytes for all texts and links. Slack refuses blocks of about 13 KB, and Gmail clips a
    /// mail at 102 KB, after an encoding that can triple each of its two parts.
    private static final int ROOM = 9_000;

    private static final int MAX_TEXT = 900;
    private static final int MAX_TRENDS = 3;

    /// A message with more firing alerts belongs to a storm, and has no trend.
    private static final int STORM = 20;

    private static final List<Function<Alert, String>> TEXTS =
            List.of(
                    alert -> annotation(alert, "summary", "title"),
                    alert -> annotation(alert, "description", "message"));

    private final Notification notification;
    private final SendDetails details;
    private final String externalUrl;
    private final List<Alert> alerts;
    private final Labels sharedLabels;

    /// By whether all alerts have the same.
    private final Map<Boolean, List<Function<Alert, String>>> texts;

    private final Map<Boolean, List<LinkKind>> links;

    private record LinkKind(String title, Function<Alert, String> address) {}

    Composer(Notification notification, SendDetails details, String externalUrl) {
        this.notification = notification;
        this.details = details;
        this.externalUrl = externalUrl;
        alerts =
                notification.alerts().stream()
                        .sorted(
                                Comparator.comparing(this::change)
                                        .thenComparing(alert -> Severity.of(alert.labels())))
                        .toList();
        sharedLabels = CommonLabels.of(alerts.stream().map(Alert::labels).toList());
        texts = TEXTS.stream().collect(Collectors.partitioningBy(this::isShared));
        links =
                Stream.of(
                                new LinkKind(
                                        "Runbook",
                                        alert ->
                                                annotation(
                                                        alert,
                                                        "runbook_url",
                                                        "runbook",
                                                        "playbook_url",
                                                        "playbook")),
                                new LinkKind(
                                        "Dashboard",
                                        alert ->
                                                annotation(
                                                        alert,
                                                        "dashboard_url",
                                                        "dashboard",
                                                        "grafana_url")),
                                new LinkKind(
                                        "Details",
                                        alert -> externalUrl + "/alerts/" + alert.fingerprint()))
                        .collect(Collectors.partitioningBy(kind -> isShared(kind.address())));
    }

    Message compose(Trends trends) throws InterruptedException {
        Map<Change, List<Alert>> byChange =
                alerts.stream()
                        .collect(
                                Collectors.groupingBy(
                                        this::change,
                                        () -> new EnumMap<>(Change.class),
                                        Collectors.toList()));
        int resolved = byChange.getOrDefault(Change.RESOLVED, List.of()).size();
        int firing = alerts.size() - resolved;
        Alert first = alerts.getFirst();
        List<String> shared = texts(true, first).distinct().toList();
        String labels = Lines.of(sharedLabels);
        List<Link> actions = actions();
        int room =
                ROOM
                        - Lines.size(labels)
                        - Stream.concat(shared.stream(), actions.stream().map(Link::url))
                                .mapToInt(Lines::size)
                                .sum();
        return new Message(
                Headline.of(alerts, resolved),
                tone(first),
                shared,
                sections(
                        byChange,
                        room,
                        firing == 0 || firing > STORM
                                ? Map.of()
                                : trends.of(alerts.subList(0, Math.min(firing, MAX_TRENDS)))),
                labels,
                notes(),
                actions);
    }

    private Change change(Alert alert) {
        if (alert.isResolved(notification.now())) {
            return Change.RESOLVED;
        }
        return details.urgency(alert) == Urgency.NEW ? Change.NEW : Change.STILL_FIRING;
    }

    private Tone tone(Alert alert) {
        return alert.isResolved(notification.now())
                ? Tone.RESOLVED
                : switch (Severity.of(alert.labels())) {
                    case CRITICAL, OTHER -> Tone.CRITICAL;
                    case WARNING -> Tone.WARNING;
                    case INFO -> Tone.INFO;
                };
    }

    /// The first alert is always listed, and each section leaves a place for those after it.
    private List<Section> sections(
            Map<Change, List<Alert>> byChange, int room, Map<Fingerprint, Trend> trends) {
        var sections = new ArrayList<Section>();
        int listed = 0;
        int size = 0;
        for (Map.Entry<Change, List<Alert>> section : byChange.entrySet()) {
            var items = new ArrayList<Item>();
            int later = byChange.size() - sections.size() - 1;
            for (Alert alert : section.getValue()) {
                Item item = item(alert);
                if (listed > 0
                        && (listed + later >= MAX_ITEMS
                                || size + item.size() * (1 + later) > room)) {
                    break;
                }
                listed++;
                size += item.size();
                items.add(
                        item.with(
                                Optional.ofNullable(trends.get(alert.fingerprint()))
                                        .filter(_ -> section.getKey() != Change.RESOLVED)));
            }
            sections.add(new Section(section.getKey(), section.getValue().size(), items));
        }
        return sections;
    }

    private Item item(Alert alert) {
        String labels = Lines.of(alert.labels().filter(name -> !sharedLabels.has(name)));
        Optional<String> text = texts(false, alert).findFirst();
        return new Item(
                text.orElse(labels),
                text.isPresent() ? labels : "",
                state(alert),
                alert.startsAt(),
                Optional.empty(),
                links(false, alert));
    }

    private String state(Alert alert) {
        if (alert.isResolved(notification.now())) {
            return "Lasted " + length(alert.startsAt(), alert.endsAt()) + ", from";
        }
        return (details.urgency(alert) == Urgency.ACKNOWLEDGED ? "Acknowledged. " : "")
                + "Firing for "
                + length(alert.startsAt(), notification.now())
                + ", since";
    }

    private static String length(Instant from, Instant to) {
        var length = Duration.ofSeconds(Math.max(0, to.getEpochSecond() - from.getEpochSecond()));
        return DurationText.format(
                length.toMinutes() == 0
                        ? length
                        : length.truncatedTo(
                                length.toDays() > 0 ? ChronoUnit.HOURS : ChronoUnit.MINUTES));
    }

    private List<String> notes() {
        int elsewhere = details.context().firingElsewhere();
        return elsewhere == 0
                ? List.of()
                : List.of(
                        "Still firing, but muted or routed elsewhere: "
                                + elsewhere
                                + (elsewhere == 1 ? " alert" : " alerts"));
    }

    private List<Link> actions() {
        var actions = new ArrayList<>(links(true, alerts.getFirst()));
        if (isShared(Alert::generatorUrl)) {
            Link.of("Source", alerts.getFirst().generatorUrl()).ifPresent(actions::add);
        }
        if (alerts.size() > 1 && notification.isFiring()) {
            Link.of(
                            "All alerts",
                            externalUrl
                                    + "/#/alerts?filter="
                                    + Urls.segment(notification.groupLabels().toString()))
                    .ifPresent(actions::add);
        }
        AlertReference.of(notification)
                .ifPresent(firing -> {
                    Link.of("Acknowledge", firing.acknowledgeUrl(externalUrl))
                            .ifPresent(actions::add);
                    Link.of("Silence", firing.silenceUrl(externalUrl)).ifPresent(actions::add);
                });
        return actions;
    }

    private Stream<String> texts(boolean shared, Alert alert) {
        return texts.getOrDefault(shared, List.of()).stream()
                .map(text -> Lines.of(text.apply(alert), MAX_TEXT))
                .filter(text -> !text.isBlank());
    }

    private List<Link> links(boolean shared, Alert alert) {
        return links.getOrDefault(shared, List.of()).stream()
                .flatMap(kind -> Link.of(kind.title(), kind.address().apply(alert)).stream())
                .toList();
    }

    private boolean isShared(Function<Alert, String> value) {
        return alerts.size() == 1
                || alerts.stream().map(value).allMatch(value.apply(alerts.getFirst())::equals);
    }

    private static String annotation(Alert alert, String... names) {
        for (String name : names) {
            if (!alert.annotations().get(name).isBlank()) {
                return alert.annotations().get(name);
            }
        }
        return "";
    }
}
