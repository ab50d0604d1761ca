package tocsin.server.reload;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.alertmanagers.AlertmanagerSet;
import tocsin.alertmanagers.Alertmanagers;
import tocsin.config.AlertmanagerFile;
import tocsin.config.ConfigSources;
import tocsin.config.RuleFiles;
import tocsin.config.Scopes;
import tocsin.config.TocsinFile;
import tocsin.config.rules.RuleTemplates;
import tocsin.files.TextFiles;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;
import tocsin.metering.internal.RequestMemory;
import tocsin.notify.Receiver;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.Restoration;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.api.tocsin.RuleStatusService;
import tocsin.server.configs.StoredDocuments;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.StartException;
import tocsin.server.metrics.ProcessMetrics;
import tocsin.server.storages.QueryPart;
import tocsin.server.teams.CompiledDocument;
import tocsin.server.teams.TeamConfigs;
import tocsin.server.teams.TeamDocument;
import tocsin.yaml.Problems;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads all configuration files at start-up and on each reload, and reports their errors together.
public final class ConfigPart {
    private static final Logger LOG = LoggerFactory.getLogger(ConfigPart.class);

    private final Path file;
    private final Optional<Path> own;
    private final List<String> ruleGlobs;
    private final Options.Alerting alerting;
    private final ParserOptions syntax;
    private final AlertmanagerFile reader;
    private final ProcessMetrics metrics;
    private final Network network;
    private final Quarantine ruleFiles;
    private final boolean watches;
    private final TeamFiles teamFiles;
    private volatile @Nullable TeamConfigs teams;

    /// Stands for a missing section `scopes`, once anything has a scope.
    private volatile Scopes implied;

    /// The current configuration without that of teams.
    private volatile @Nullable Loaded files;

    private volatile Optional<Loaded> current = Optional.empty();
    private volatile Optional<Instant> refused = Optional.empty();

    /// The patterns of all files that the configuration names.
    private volatile List<String> globs;

    private volatile String versionRead = "";

    private volatile List<String> ruleGlobsRead = List.of();

    /// The parsed configuration.
    ///
    /// @param hash the hash of `alertmanager.yml`, its included files and its variables
    /// @param ruleEngineYaml the equivalent `prometheus.yml`
    /// @param teamFiles the files that `tocsin.yml` gives to teams
    public record Loaded(
            long hash,
            AlertmanagerFile.Read routing,
            TocsinFile.Read own,
            List<RuleGroupSpec> rules,
            String ruleEngineYaml,
            List<TeamDocument> teamFiles) {
        /// Copies the groups.
        public Loaded {
            rules = List.copyOf(rules);
        }
    }

    /// Prepares to read the files that the flags name.
    ///
    /// @param network the client that integrations use
    public ConfigPart(
            Options options, String externalUrl, Network network, ProcessMetrics metrics) {
        this.file = options.configFile();
        this.own = options.tocsinConfig();
        this.ruleGlobs = options.rules();
        this.globs = List.of();
        this.watches = !options.reloadInterval().isZero();
        this.implied =
                options.web().configApi() ? Scopes.implied(Scopes.DEFAULT.label()) : Scopes.DEFAULT;
        this.alerting = options.alerting();
        this.syntax = QueryPart.syntax(options.query());
        this.metrics = metrics;
        this.network = network;
        this.teamFiles = new TeamFiles(options.storage().path().resolve("team-files"));
        this.ruleFiles =
                new Quarantine(
                        options.storage().path().resolve("rule-files"),
                        RuleTemplates.checking(this::check),
                        InstantSource.system());
        this.reader =
                new AlertmanagerFile(
                        new MatcherParser(options.matchers(), "config"), externalUrl, network);
    }

    public void check(String expression) {
        Parser.parse(expression, syntax);
    }

    /// Reads all files, without applying them.
    ///
    /// @throws StartException with one line for each error
    public Loaded read() throws StartException {
        // At start-up there is nothing to protect, and an estimate must not prevent the start.
        if (current.isEmpty()) {
            return readFiles();
        }
        try {
            return new RequestMemory(new ReloadAllowance()).call(this::readFiles);
        } catch (RejectedExecutionException e) {
            throw new StartException("the configuration is too large: " + e.getMessage(), e);
        }
    }

    private Loaded readFiles() throws StartException {
        LOG.atInfo().addKeyValue("file", file).log("Loading configuration file");
        var problems = new Problems();
        // Versions are taken before reading and kept if it fails, so that each change causes one
        // reload.
        String written = versionOfMainFiles();
        versionRead = written + WatchedFiles.version(globs);
        String text = text(file);
        TocsinFile.Read tocsin =
                own.isPresent()
                        ? TocsinFile.read(own.get(), text(own.get()), problems).with(this::flagged)
                        : TocsinFile.Read.DEFAULTS.with(this::flagged);
        var globs = new ArrayList<>(ruleGlobs);
        globs.addAll(tocsin.ruleFiles());
        ruleGlobsRead = List.copyOf(globs);
        if (watches) {
            this.globs =
                    Stream.of(
                                    globs.stream(),
                                    reader.watchedGlobs(file, text).stream(),
                                    TeamFiles.patterns(tocsin.scopes()))
                            .flatMap(patterns -> patterns)
                            .toList();
            versionRead = written + WatchedFiles.version(this.globs);
        }
        checkAlertmanagers(tocsin, problems);
        Optional<AlertmanagerFile.Read> routing =
                reader.read(file, text, tocsin.outgoing().mustache(), problems)
                        .map(read -> read.with(tocsin.outgoing().terms()));
        int known = problems.warnings().size();
        routing.ifPresent(read -> tocsin.outgoing().names().accept(names(read)));
        problems.warnings().stream().skip(known).forEach(warning -> LOG.warn("{}", warning));

        List<RuleGroupSpec> rules = rules(globs, tocsin, problems);
        List<TeamDocument> ofTeams = TeamFiles.read(tocsin.scopes(), globs, problems);
        if (routing.isEmpty() || !problems.isEmpty()) {
            throw new StartException(problems.report().strip());
        }
        routing.get()
                .warnings()
                .forEach(warning -> LOG.atWarn().addKeyValue("file", file).log(warning));

        metrics.quarantined(ruleFiles.quarantined().size());
        LOG.atInfo()
                .addKeyValue("file", file)
                .addKeyValue("rule_groups", rules.size())
                .log("Completed loading of configuration file");
        return new Loaded(
                hash(text + routing.get().sources().checksum()),
                routing.get(),
                tocsin,
                rules,
                RuleEngineYaml.print(tocsin, globs),
                ofTeams);
    }

    /// Makes a configuration current, after all components have accepted it.
    ///
    /// @return the same, with the rules and routes of teams added
    public Loaded accept(Loaded loaded) {
        network.use(loaded.own().outgoing().destinations());
        var server =
                new TeamConfigs.Server(loaded.routing(), loaded.rules(), loaded.own().scopes());
        if (teams == null) {
            var first =
                    new TeamConfigs(
                            server, RuleTemplates.checking(this::check), InstantSource.system());
            first.add(teamFiles);
            teams = first;
        }
        teamFiles.use(loaded.teamFiles());
        files = loaded;
        Loaded merged = merge(teams().use(server));
        metrics.loaded(Instant.now(), loaded.hash());
        refused = Optional.empty();
        return merged;
    }

    /// Makes the newest rules and routes of teams current, without reading the server's files.
    public Loaded updateTeams() {
        return merge(teams().update());
    }

    private Loaded merge(TeamConfigs.InForce added) {
        Loaded own = Objects.requireNonNull(files);
        for (CompiledDocument each : added.documents()) {
            // A member without the API must keep tenants apart as its peers do.
            if (StoredDocuments.isOfTenant(each.document())) {
                implied = Scopes.implied(Scopes.DEFAULT.label());
            } else if (!implied.enabled()) {
                each.document().scope().ifPresent(scope -> implied = Scopes.implied(scope.label()));
            }
        }
        String routes =
                added.documents().stream()
                        .filter(each -> each.routing().isPresent())
                        .map(each ->
                                each.document().name()
                                        + each.document().scope()
                                        + each.document().text()
                                        + new TreeMap<>(each.document().templates()))
                        .collect(Collectors.joining());
        var merged =
                new Loaded(
                        routes.isEmpty() ? own.hash() : hash(own.hash() + routes),
                        own.routing().withFragments(added.fragments(), scopes(own)),
                        own.own(),
                        Stream.concat(own.rules().stream(), added.groups().stream()).toList(),
                        own.ruleEngineYaml(),
                        own.teamFiles());
        metrics.watch(merged.routing().pipeline().receivers());
        current = Optional.of(merged);
        return merged;
    }

    /// The receivers of `alertmanager.yml`, without those of teams.
    public List<Receiver> serverReceivers() {
        return Objects.requireNonNull(files).routing().pipeline().receivers();
    }

    /// The current `scopes`.
    public Scopes scopes() {
        return scopes(Objects.requireNonNull(files));
    }

    private Scopes scopes(Loaded loaded) {
        return loaded.own().scopes().enabled() ? loaded.own().scopes() : implied;
    }

    /// Notes the label that scopes have in the web configuration. Its holders are teams, which must
    /// not inhibit each other even if `tocsin.yml` does not mention them.
    public void rolesHaveScopes(String label) {
        if (!implied.enabled()) {
            implied = Scopes.implied(label);
            teams().changed();
        }
        if (!scopes().label().equals(label)) {
            LOG.atWarn()
                    .addKeyValue("web", label)
                    .addKeyValue("scopes.label", scopes().label())
                    .log(
                            "Roles and teams use different labels, so these roles have no limits or"
                                    + " tenants; set scopes.label");
        }
    }

    /// The configuration of teams. It exists once a configuration has been accepted.
    public TeamConfigs teams() {
        return Objects.requireNonNull(teams);
    }

    private List<RuleGroupSpec> rules(
            List<String> files, TocsinFile.Read tocsin, Problems problems) {
        if (tocsin.evaluation().quarantine()) {
            return ruleFiles.read(files, problems);
        }
        ruleFiles.release();
        return RuleFiles.read(files, RuleTemplates.checking(this::check), problems);
    }

    private TocsinFile.Evaluation flagged(TocsinFile.Evaluation written) {
        Restoration restoration = written.operation().restoration();
        return new TocsinFile.Evaluation(
                written.interval(),
                written.queryOffset(),
                alerting.resendDelay().orElse(written.resendDelay()),
                written.operation()
                        .with(
                                new Restoration(
                                        alerting.outageTolerance()
                                                .orElse(restoration.outageTolerance()),
                                        alerting.gracePeriod().orElse(restoration.gracePeriod()))),
                written.quarantine());
    }

    /// Checks the TLS files of external Alertmanagers.
    private void checkAlertmanagers(TocsinFile.Read tocsin, Problems problems) {
        for (AlertmanagerSet set : tocsin.outgoing().alerting().alertmanagers()) {
            try {
                Alertmanagers.Ready.over(network, set);
            } catch (IllegalArgumentException e) {
                String words = String.valueOf(e.getMessage());
                problems.add(
                        new Problems.Problem(
                                String.valueOf(own.orElse(file)), 0, "alerting", words));
            }
        }
    }

    /// The current contents of `tocsin.yml`.
    public TocsinFile.Read own() {
        return current.map(Loaded::own).orElse(TocsinFile.Read.DEFAULTS);
    }

    /// Whether a file has changed since the last attempt to load the configuration.
    public boolean hasChanged() {
        return !versionRead.equals(versionOfMainFiles() + WatchedFiles.version(globs));
    }

    private String versionOfMainFiles() {
        return WatchedFiles.version(file) + own.map(WatchedFiles::version).orElse("");
    }

    /// Records a failed reload. The previous configuration stays in use.
    public void refuse() {
        refused = Optional.of(Instant.now());
        metrics.refused();
    }

    /// When the last reload failed; empty if it succeeded.
    public Optional<Instant> refused() {
        return refused;
    }

    /// The current configuration.
    public Optional<Loaded> current() {
        return current;
    }

    /// Parses an `alertmanager.yml` without applying it.
    ///
    /// @throws IllegalArgumentException with one line for each error
    public AlertmanagerFile.Read routing(String text) {
        var problems = new Problems();
        ConfigSources running =
                current.map(loaded -> loaded.routing().sources()).orElse(ConfigSources.NONE);
        return reader.readSubmitted(file, text, running, problems)
                .orElseThrow(() -> new IllegalArgumentException(problems.report().strip()));
    }

    /// The current `alertmanager.yml`, without the routes of teams.
    public AlertmanagerFile.Read serverRouting() {
        return Objects.requireNonNull(files).routing();
    }

    /// The patterns of rule files in the last attempt to load.
    public List<String> ruleGlobs() {
        return ruleGlobsRead;
    }

    /// The quarantined rule files.
    public List<RuleStatusService.Quarantined> quarantined() {
        return ruleFiles.quarantined();
    }

    private static Set<String> names(AlertmanagerFile.Read read) {
        return read.pipeline().receivers().stream().map(Receiver::name).collect(Collectors.toSet());
    }

    /// The configuration of the rule engine as it was last loaded.
    public String ruleEngineYaml() {
        return current.map(Loaded::ruleEngineYaml).orElse("");
    }

    private String text(Path path) throws StartException {
        try {
            return TextFiles.read(path);
        } catch (NoSuchFileException e) {
            throw new StartException("cannot read the configuration " + path + ": no such file", e);
        } catch (AccessDeniedException e) {
            throw new StartException(
                    "cannot read the configuration " + path + ": permission denied", e);

        } catch (IOException e) {
            throw new StartException(
                    "cannot read the configuration " + path + ": " + e.getMessage(), e);
        }
    }

    /// 48 bits of the text's digest, so that it fits a gauge.
    private static long hash(String text) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256")
                            .digest(text.getBytes(StandardCharsets.UTF_8));
            return ByteBuffer.wrap(digest).getLong() >>> Short.SIZE;
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is unavailable", e);
        }
    }
}
