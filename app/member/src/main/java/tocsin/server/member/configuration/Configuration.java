package tocsin.server.member.configuration;

import com.google.common.hash.Hashing;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.settings.Settings;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.ConfiguredReach;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.files.ServerFiles;
import tocsin.server.teams.TeamConfigs;
import tocsin.server.teams.TeamDocument;

/// The parsed configuration at one moment.
///
/// @param hash the hash of `alertmanager.yml`, its included files and its variables
/// @param settings `tocsin.yml`
/// @param ruleEngineYaml the equivalent `prometheus.yml`
/// @param teamFiles the files that `tocsin.yml` gives to teams
/// @param onCall the escalation steps and schedules, with those of teams
/// @param ownText `tocsin.yml` as it was read, with its secrets
public record Configuration(
    long hash,
    AlertmanagerFile.Read routing,
    Settings settings,
    List<RuleGroupSpec> rules,
    String ruleEngineYaml,
    List<TeamDocument> teamFiles,
    OnCallConfig onCall,
    String ownText) {
  /// Copies the lists.
  public Configuration {
    rules = List.copyOf(rules);
    teamFiles = List.copyOf(teamFiles);
  }

  /// The configuration of a server's files, without that of teams.
  ///
  /// @param settings those of the files, after flags have overridden them
  public Configuration(long hash, ServerFiles files, Settings settings, String ruleEngineYaml) {
    this(
        hash,
        files.routing(),
        settings,
        files.rules(),
        ruleEngineYaml,
        files.teamFiles(),
        settings.onCall(),
        files.own().text());
  }

  /// 48 bits of a text's digest, so that it fits a gauge.
  public static long hash(String text) {
    byte[] digest = Hashing.sha256().hashString(text, StandardCharsets.UTF_8).asBytes();
    return ByteBuffer.wrap(digest).getLong() >>> Short.SIZE;
  }

  /// Adds the rules and routes of teams.
  ///
  /// @param merged the routing with that of these teams
  Configuration with(TeamConfigs.InForce teams, AlertmanagerFile.Read merged) {
    String routes =
        teams.documents().stream()
            .filter(each -> each.routing().isPresent())
            .map(each ->
                each.document().name()
                    + each.document().scope()
                    + each.document().text()
                    + each.document().onCall()
                    + new TreeMap<>(each.document().templates()))
            .collect(Collectors.joining());
    OnCallConfig all = teams.addTo(onCall);

    return new Configuration(
        routes.isEmpty() ? hash : hash(hash + routes),
        all.teamPolicies().isEmpty()
            ? merged
            : merged.with(all.addTeamPolicies(merged.pipeline().outbox())),
        settings,
        Stream.concat(rules.stream(), teams.groups().stream()).toList(),
        ruleEngineYaml,
        teamFiles,
        all,
        ownText);
  }

  /// The groups that have rules, and are not in shadow mode.
  public List<RuleGroupSpec> liveRules() {
    return rules.stream()
        .filter(group -> !group.rules().isEmpty())
        .filter(group -> settings.shadowRules().filter(all -> all.isShadow(group)).isEmpty())
        .toList();
  }

  /// Whom its receivers reach, without overrides and the events of calendars.
  public ReceiverGraph reach() {
    return ConfiguredReach.offline(
            routing.pipeline().receivers(), routing.pipeline().outbox(), onCall)
        .during(routing.pipeline().timeIntervals());
  }

  /// Whether alerts are routed and inhibited as in another configuration.
  public boolean routesLike(Configuration other) {
    return hash == other.hash
        && routing.pipeline().inhibitRules().equals(other.routing.pipeline().inhibitRules());
  }
}
