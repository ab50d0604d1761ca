package tocsin.opsgenie;

import org.jspecify.annotations.Nullable;

import tocsin.alert.Alert;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.CommonLabels;
import tocsin.integration.Cut;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.GroupHash;
import tocsin.integration.JsonObject;
import tocsin.integration.MessageField;
import tocsin.integration.Provider;
import tocsin.integration.Renderer;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.labels.Labels;
import tocsin.notify.Delivery;
import tocsin.notify.Delivery.Delivered;
import tocsin.notify.Notification;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Creates an alert with the group's hash as its alias, and closes it when the group resolves.
record Opsgenie(HttpSender sender, URI api, Secret key, MessageTemplates texts, boolean updates)
        implements Provider {
    private static final int MESSAGE_RUNES = 130;
    private static final int SOURCE_RUNES = 100;
    private static final int ENTITY_RUNES = 512;
    private static final int NOTE_RUNES = 25_000;
    private static final int ITEM_RUNES = 50;
    private static final int MAX_TAGS = 20;
    private static final int MAX_ACTIONS = 10;
    private static final TextLimit DESCRIPTION = new TextLimit(15_000, Unit.UTF16);
    private static final TextLimit DETAILS = new TextLimit(8_000, Unit.UTF16);

    /// The templates of an alert.
    record MessageTemplates(
            MessageField message,
            MessageField description,
            MessageField source,
            Map<String, String> details,
            String entity,
            String actions,
            String tags,
            String note,
            String priority,
            List<Responder> responders) {
        /// Copies the collections.
        MessageTemplates {
            details = Map.copyOf(details);
            responders = List.copyOf(responders);
        }
    }

    /// A team, user, escalation or schedule to notify.
    record Responder(String id, String name, String username, String type) {}

    /// One API request.
    private record Step(String method, String path, JsonObject body) {}

    @Override
    public Delivery send(Notification notification, Renderer render)
            throws WordingException, IOException, InterruptedException {
        var headers =
                Map.of(
                        "Content-Type",
                        "application/json",
                        "Authorization",
                        "GenieKey " + render.exact(key.reveal()).strip());
        Delivery delivery = new Delivered(Map.of(), "");
        for (Step step : steps(notification, render)) {
            delivery =
                    sender.deliver(
                            new Request(
                                    step.method(),
                                    Urls.below(api, step.path()),
                                    step.body().bytes(),
                                    headers,
                                    Duration.ZERO));
            if (!(delivery instanceof Delivered)) {
                return delivery;
            }
        }
        return delivery;
    }

    private List<Step> steps(Notification notification, Renderer render) throws WordingException {
        String alias = GroupHash.of(notification);
        String one = "v2/alerts/" + alias;
        if (!notification.isFiring()) {
            return List.of(
                    new Step(
                            "POST",
                            one + "/close?identifierType=alias",
                            new JsonObject()
                                    .with(
                                            "source",
                                            Cut.toRunes(
                                                    render.text(texts.source()), SOURCE_RUNES))));
        }
        var steps = new ArrayList<Step>();
        String message = Cut.toRunes(render.required(texts.message()), MESSAGE_RUNES);
        String description = render.fit(render.text(texts.description()), DESCRIPTION);
        steps.add(
                new Step(
                        "POST", "v2/alerts", creation(notification, render, message, description)));
        if (updates) {
            steps.add(
                    new Step(
                            "PUT",
                            one + "/message?identifierType=alias",
                            new JsonObject().some("message", message)));
            steps.add(
                    new Step(
                            "PUT",
                            one + "/description?identifierType=alias",
                            new JsonObject().some("description", description)));
        }
        return steps;
    }

    private JsonObject creation(
            Notification notification, Renderer render, String message, String description)
            throws WordingException {
        Map<String, String> details = new TreeMap<>(Labels.BYTE_ORDER);
        CommonLabels.of(notification.alerts().stream().map(Alert::labels).toList())
                .forEachLabel(details::put);
        for (Map.Entry<String, String> each : texts.details().entrySet()) {
            details.put(each.getKey(), render.text(each.getValue()));
        }
        return new JsonObject()
                .with("alias", GroupHash.of(notification))
                .with("message", message)
                .some("description", description)
                .with("details", fitDetails(details, render))
                .with("source", Cut.toRunes(render.text(texts.source()), SOURCE_RUNES))
                .some("responders", responders(render))
                .some("tags", items(render.text(texts.tags()), MAX_TAGS))
                .some("note", Cut.toRunes(render.text(texts.note()), NOTE_RUNES))
                .some("priority", priority(render))
                .some("entity", Cut.toRunes(render.text(texts.entity()), ENTITY_RUNES))
                .some("actions", items(render.text(texts.actions()), MAX_ACTIONS));
    }

    /// An invalid priority is omitted, so that Opsgenie applies its default.
    private String priority(Renderer render) {
        String priority = render.text(texts.priority()).strip().toUpperCase(Locale.ROOT);
        if (priority.matches("(P[1-5])?")) {
            return priority;
        }
        render.report(Cause.INVALID_CONTENT, "priority must be P1 to P5, found " + priority);
        return "";
    }

    /// The limit covers all names and values together. Short entries are kept first.
    private static Map<String, String> fitDetails(Map<String, String> details, Renderer render) {
        var entries = new ArrayList<>(details.entrySet());
        entries.sort(Comparator.comparingInt(entry -> entry.getValue().length()));
        Map<String, String> kept = new TreeMap<>(Labels.BYTE_ORDER);
        TextLimit room = DETAILS;
        for (Map.Entry<String, String> entry : entries) {
            if (room.allows(entry.getKey())) {
                String value = room.minus(entry.getKey()).cut(entry.getValue());
                kept.put(entry.getKey(), value);
                room = room.minus(entry.getKey() + value);
            }
        }
        if (!kept.equals(details)) {
            render.report(Cause.TRUNCATED, "details exceed " + DETAILS.max() + " characters");
        }
        return kept;
    }

    private static List<String> items(String text, int max) {
        return list(text).stream().limit(max).map(item -> Cut.toRunes(item, ITEM_RUNES)).toList();
    }

    private List<Object> responders(Renderer render) throws WordingException {
        var all = new ArrayList<Object>();
        for (Responder each : texts.responders()) {
            String type = render.exact(each.type()).strip();
            String name = render.exact(each.name()).strip();
            if (type.equals("teams")) {
                for (String team : list(name)) {
                    all.add(new JsonObject().with("name", team).with("type", "team").map());
                }
                continue;
            }
            Map<String, @Nullable Object> responder =
                    new JsonObject()
                            .some("id", render.exact(each.id()).strip())
                            .some("name", name)
                            .some("username", render.exact(each.username()).strip())
                            .some("type", type)
                            .map();
            if (!Set.of("type").containsAll(responder.keySet())) {
                all.add(responder);
            }
        }
        return all;
    }

    /// Splits at commas. As in Alertmanager, spaces around them are kept.
    private static List<String> list(String text) {
        return Stream.of(text.strip().split(",")).filter(part -> !part.isEmpty()).toList();
    }
}
