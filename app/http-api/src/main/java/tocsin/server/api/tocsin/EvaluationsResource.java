package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;

import tocsin.rules.RuleGroupMark.Tick;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.EvaluationView;
import tocsin.rules.RuleGroupView.LateAlert;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Recent rule evaluations, and the rules that need attention.
@Path("/api/tocsin/v1/rules")
@Scoped(Scoping.CONFINED)
public final class EvaluationsResource {

    private final RuleStatusService rules;

    public EvaluationsResource(RuleStatusService rules) {
        this.rules = rules;
    }

    /// The deprecated path of [#evaluations].
    @GET
    @Path("ledger")
    public Response ledger(
            @QueryParam("group") Optional<String> group,
            @QueryParam("file") Optional<String> file,
            @QueryParam("rule") Optional<String> rule)
            throws InterruptedException {
        return evaluations(group, file, rule);
    }

    /// The recent iterations of each group on any member, and the evaluations of each rule on this
    /// one.
    @GET
    @Path("evaluations")
    public Response evaluations(
            @QueryParam("group") Optional<String> group,
            @QueryParam("file") Optional<String> file,
            @QueryParam("rule") Optional<String> rule)
            throws InterruptedException {
        List<RuleGroupView> groups =
                rules.groups().stream()
                        .filter(each -> group.filter(n -> !n.equals(each.spec().name())).isEmpty())
                        .filter(each -> file.filter(n -> !n.equals(each.spec().file())).isEmpty())
                        .toList();
        return JsonAnswer.of(json -> {
            json.writeStartObject();
            json.writeArrayFieldStart("groups");
            for (RuleGroupView each : groups) {
                write(json, each, rule);
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static void write(JsonGenerator json, RuleGroupView group, Optional<String> rule)
            throws IOException {
        json.writeStartObject();
        json.writeStringField("name", group.spec().name());
        json.writeStringField("file", group.spec().file());
        json.writeNumberField("interval", seconds(group.interval()));
        JsonFields.objects(json, "iterations", group.ticks(), tick -> write(json, tick));
        JsonFields.objects(json, "slots", group.ticks(), tick -> write(json, tick)); // deprecated
        json.writeArrayFieldStart("rules");
        for (RuleView each : group.rules()) {
            if (rule.filter(name -> !name.equals(each.spec().name())).isEmpty()) {
                write(json, each);
            }
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, Tick tick) throws IOException {
        json.writeStringField("due", tick.slot().toString());
        json.writeStringField("member", tick.member());
        json.writeStringField(
                "outcome",
                switch (tick.kind()) {
                    case IN_TIME -> "on_time";
                    case CAUGHT_UP -> "caught_up";
                    case TOO_SLOW -> "too_slow";
                    case LET_GO -> "skipped";
                });
        json.writeStringField("how", tick.kind().name().toLowerCase(Locale.ROOT)); // deprecated
        json.writeNumberField("lateness", seconds(tick.lateness()));
        json.writeNumberField("took", seconds(tick.took()));
        json.writeNumberField("failedRules", tick.failed());
    }

    private static void write(JsonGenerator json, RuleView rule) throws IOException {
        json.writeStartObject();
        json.writeStringField("name", rule.spec().name());
        json.writeStringField("type", type(rule));
        json.writeNumberField("line", rule.spec().line());
        json.writeStringField("health", rule.health());
        json.writeBooleanField("matchedNothing", rule.history().matchedNothing());
        if (rule.history().lastFired().isPresent()) {
            json.writeStringField("lastFired", rule.history().lastFired().get().toString());
        }
        JsonFields.objects(json, "lateAlerts", rule.lateAlerts(), alert -> write(json, alert));
        json.writeArrayFieldStart("evaluations");
        for (EvaluationView each : rule.history().evaluations()) {
            json.writeStartObject();
            json.writeStringField("due", each.due().toString());
            json.writeStringField("started", each.started().toString());
            json.writeNumberField("lateness", seconds(each.lateness()));
            if (each.skipped().isEmpty()) {
                json.writeStringField("finished", each.started().plus(each.took()).toString());
                json.writeNumberField("took", seconds(each.took()));
                if (each.samplesIn().isPresent()) {
                    json.writeNumberField("samplesIn", each.samplesIn().getAsLong());
                }
                json.writeNumberField("seriesOut", each.seriesOut());
                json.writeStringField("error", each.error());
            } else {
                json.writeStringField("skipped", each.skipped());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
        json.writeEndObject();
    }

    private static void write(JsonGenerator json, LateAlert alert) throws IOException {
        JsonFields.labels(json, "labels", alert.labels());
        json.writeStringField("effect", alert.effect().name().toLowerCase(Locale.ROOT));
        json.writeStringField("since", alert.since().toString());
    }

    private static String type(RuleView rule) {
        return switch (rule.spec()) {
            case RuleSpec.Alerting _ -> "alerting";
            case RuleSpec.Recording _ -> "recording";
        };
    }

    private static double seconds(Duration duration) {
        return duration.toNanos() / 1e9;
    }

    /// Rules that fail, match nothing or never fired, dependency cycles, and quarantined files.
    @GET
    @Path("report")
    public Response report() throws InterruptedException {
        List<RuleGroupView> groups = rules.groups();
        List<List<String>> cycles = rules.cycles();
        return JsonAnswer.of(json -> {
            json.writeStartObject();
            list(json, "failing", groups, Finding.FAILING);
            list(json, "matchNothing", groups, Finding.MATCHES_NOTHING);
            list(json, "neverFired", groups, Finding.NEVER_FIRED);
            json.writeArrayFieldStart("cycles");
            for (List<String> cycle : cycles) {
                json.writeStartArray();
                for (String group : cycle) {
                    json.writeString(group);
                }
                json.writeEndArray();
            }
            json.writeEndArray();
            json.writeArrayFieldStart("quarantined");
            for (RuleStatusService.Quarantined file : rules.quarantined()) {
                json.writeStartObject();
                json.writeStringField("file", file.file());
                json.writeStringField("since", file.since().toString());
                json.writeBooleanField("lastGoodVersionRuns", file.lastGoodRuns());
                json.writeStringField("reason", file.reason());
                json.writeEndObject();
            }
            json.writeEndArray();
            json.writeEndObject();
        });
    }

    private static void list(
            JsonGenerator json, String name, List<RuleGroupView> groups, Finding wanted)
            throws IOException {
        json.writeArrayFieldStart(name);
        for (RuleGroupView group : groups) {
            for (RuleView rule : group.rules()) {
                if (Finding.of(rule).contains(wanted)) {
                    json.writeStartObject();
                    json.writeStringField("rule", rule.spec().name());
                    json.writeStringField("group", group.spec().name());
                    json.writeStringField("file", group.spec().file());
                    json.writeNumberField("line", rule.spec().line());
                    json.writeStringField("lastError", rule.lastError());
                    json.writeEndObject();
                }
            }
        }
        json.writeEndArray();
    }
}
