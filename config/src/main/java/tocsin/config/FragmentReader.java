package tocsin.config;

import tocsin.config.RoutingFragment.Source;
import tocsin.http.Network;
import tocsin.inhibit.InhibitRule;
import tocsin.integration.Defaults;
import tocsin.integration.TemplateWording;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.notify.Receiver;
import tocsin.pipeline.PipelineConfig;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.timeinterval.TimeInterval;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads the routing of teams beside one `alertmanager.yml`. Teams are less trusted than that file:
/// they cannot use the server's files, variables or cloud credentials.
public final class FragmentReader {
    private final MatcherParser matchers;
    private final Network network;
    private final Path folder;
    private final YamlNode base;
    private final TemplateWording baseWording;

    FragmentReader(
            MatcherParser matchers,
            Network network,
            Path folder,
            YamlNode base,
            TemplateWording baseWording) {
        this.matchers = matchers;
        this.network = network;
        this.folder = folder;
        this.base = base;
        this.baseWording = baseWording;
    }

    /// Parses a fragment. If it is invalid, problems are added and the result is empty.
    ///
    /// @param templates the texts that the `templates` of a standalone fragment can name
    /// @param problems must be empty
    public Optional<RoutingFragment> read(
            Source source, String text, Map<String, String> templates, Problems problems) {
        Optional<YamlNode> top = YamlReader.read(source.file(), text, problems);
        if (top.isEmpty() && problems.isEmpty()) {
            problems.add(new Problems.Problem(source.file(), 0, "", "the configuration is empty"));
        }
        top.ifPresent(node -> UntrustedFields.check(node, problems));
        // Reading a receiver can open the files that it names.
        if (top.isEmpty() || !problems.isEmpty()) {
            return Optional.empty();
        }
        Fields fields = Fields.of(ZeroValues.apply(top.get(), problems), problems);
        return wording(source, fields, templates).flatMap(wording -> read(source, fields, wording));
    }

    private Optional<TemplateWording> wording(
            Source source, Fields fields, Map<String, String> templates) {
        return source.standalone()
                ? new TemplateReader(network.rules().clock())
                        .readUploaded(fields, templates)
                        .map(own -> new TemplateWording(own, baseWording.externalUrl()))
                : Optional.of(baseWording);
    }

    private Optional<RoutingFragment> read(Source source, Fields fields, TemplateWording wording) {
        TemplateTexts.check(fields.node(), wording.templates(), fields.problems())
                .forEach(warning ->
                        fields.problems()
                                .warn(new Problems.Problem(source.file(), 0, "", warning)));
        Map<String, List<TimeInterval>> intervals = TimeIntervalReader.read(fields);
        List<Receiver> receivers = receivers(source, fields, wording);
        List<InhibitRule> inhibitions = new InhibitReader(matchers).read(fields);
        var routes =
                new RouteReader(
                        matchers,
                        receivers.stream().map(Receiver::name).collect(Collectors.toSet()),
                        intervals.keySet());
        Optional<RouteSpec> route =
                source.standalone()
                        ? routes.read(fields).map(Route::spec)
                        : routes.readSubtree(fields);
        Optional<Duration> resolveTimeout =
                source.standalone() ? Optional.of(resolveTimeout(fields)) : Optional.empty();
        fields.done(source.standalone() ? "an uploaded configuration" : "a team's routes");
        if (!fields.problems().isEmpty()) {
            return Optional.empty();
        }
        var named = new HashMap<String, List<TimeInterval>>();
        intervals.forEach((name, interval) -> named.put(source.prefix() + name, interval));
        return Optional.of(
                new RoutingFragment(
                        source,
                        route.map(top -> confined(source, top, true)),
                        receivers.stream()
                                .map(each ->
                                        new Receiver(
                                                source.prefix() + each.name(),
                                                each.labels(),
                                                each.integrations()))
                                .toList(),
                        inhibitions.stream().map(rule -> confined(source, rule)).toList(),
                        named,
                        wording,
                        ConfigPrinter.print(fields.node(), matchers),
                        resolveTimeout));
    }

    private static Duration resolveTimeout(Fields top) {
        return top.fields("global")
                .flatMap(global -> global.duration("resolve_timeout"))
                .orElse(PipelineConfig.RESOLVE_TIMEOUT);
    }

    private List<Receiver> receivers(Source source, Fields fields, TemplateWording wording) {
        if (source.standalone()) {
            return new ReceiverReader(GlobalReader.read(fields, folder, network, wording), fields)
                    .read(fields);
        }
        Fields server = Fields.of(base, new Problems());
        Defaults all = GlobalReader.read(server, folder, network, wording);
        Defaults harmless =
                GlobalReader.read(
                        Fields.of(UntrustedFields.withoutCredentials(base), new Problems()),
                        folder,
                        network,
                        wording);
        return new ReceiverReader(
                        integration ->
                                UntrustedFields.choosesDestination(integration) ? harmless : all,
                        server)
                .read(fields);
    }

    private static RouteSpec confined(Source source, RouteSpec route, boolean isTop) {
        return new RouteSpec(
                route.receiver().map(name -> source.prefix() + name),
                isTop ? confined(source, route.matchers()) : route.matchers(),
                isTop ? !source.standalone() : route.continues(),
                route.groupBy(),
                route.groupWait(),
                route.groupInterval(),
                route.repeatInterval(),
                route.muteTimeIntervals().stream().map(name -> source.prefix() + name).toList(),
                route.activeTimeIntervals().stream().map(name -> source.prefix() + name).toList(),
                route.labels(),
                route.children().stream().map(child -> confined(source, child, false)).toList());
    }

    private static InhibitRule confined(Source source, InhibitRule rule) {
        return new InhibitRule(
                rule.name(),
                confined(source, rule.source()),
                confined(source, rule.target()),
                rule.equal());
    }

    /// The matcher is added even beside an equal one, so that group keys are those of the
    /// Prometheus Operator.
    private static List<Matcher> confined(Source source, List<Matcher> own) {
        return Stream.concat(own.stream(), source.scope().stream().map(scope -> scope.matcher()))
                .toList();
    }
}
