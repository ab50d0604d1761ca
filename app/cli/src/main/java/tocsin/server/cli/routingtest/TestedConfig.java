package tocsin.server.cli.routingtest;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import tocsin.config.settings.Storages;
import tocsin.loop.VirtualLoop;
import tocsin.pipeline.PipelineConfig;
import tocsin.promql.parse.ParserOptions;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.unittest.RuleTestFile;
import tocsin.rules.unittest.RuleTestFile.Test;
import tocsin.rules.unittest.RuleTestRun;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.files.JoinedFiles;
import tocsin.yaml.Problems;

/// The configuration that a file of tests names. It serves one test at a time.
public final class TestedConfig {
  private final TestFile file;
  private final Optional<JoinedFiles> server;
  private final Optional<PipelineConfig> routingOnly;
  private Optional<SimulatedServer> running = Optional.empty();

  /// Reads the files.
  ///
  /// @throws CommandException if one is invalid or missing
  public TestedConfig(TestFile file, String features, ParserOptions parser, Problems problems) {
    this.file = file;
    RuleTestFile tests = file.tests();
    Optional<Path> routing = tests.alertmanagerConfig().map(tests.file()::resolveSibling);
    if (routing.isEmpty() && tests.tests().stream().anyMatch(test -> !test.routing().isEmpty())) {
      throw new CommandException(
          tests.file() + ": routing is asserted, and alertmanager_config is missing");
    }
    var ofServer = new Problems();
    this.server =
        file.tocsinConfig().isPresent()
            ? routing.map(path ->
                ConfigFiles.readAll(
                    ConfigFiles.reader(features, this::onCall),
                    path,
                    ConfigFiles.text(path),
                    file.tocsinConfig(),
                    List.of(),
                    parser,
                    ofServer))
            : Optional.empty();
    ofServer.recovered().forEach(problems::recover);
    this.routingOnly =
        file.tocsinConfig().isEmpty()
            ? routing.map(path -> ConfigFiles.read(path, ConfigFiles.text(path)).pipeline())
            : Optional.empty();
  }

  private Optional<List<String>> onCall(String schedule) {
    return running.flatMap(test -> test.onCall(schedule));
  }

  /// The groups to test: the listed ones, confined to their teams, or else the server's that are in
  /// PromQL.
  public List<RuleGroupSpec> groups(List<RuleGroupSpec> listed) {
    if (server.isEmpty()) {
      return listed;
    }
    JoinedFiles files = server.get();
    if (file.listsRules()) {
      return listed.stream()
          .map(group ->
              files.teams().groups().stream()
                  .filter(other -> isSame(group, other))
                  .findFirst()
                  .orElse(group))
          .toList();
    }
    Storages storages = files.settings().storages();
    return files.rules().stream()
        .filter(group ->
            storages.named(storages.of(group)).stream()
                .allMatch(storage -> storage.language() == QueryLanguage.PROMQL))
        .toList();
  }

  private static boolean isSame(RuleGroupSpec a, RuleGroupSpec b) {
    return a.name().equals(b.name())
        && Path.of(a.file())
            .toAbsolutePath()
            .normalize()
            .equals(Path.of(b.file()).toAbsolutePath().normalize());
  }

  /// The test at a position, with the server's external labels unless it has its own.
  public Test test(int index) {
    Test test = file.tests().tests().get(index);
    if (server.isEmpty() || !test.externalLabels().isEmpty()) {
      return test;
    }
    return new Test(
        test.name(),
        test.interval(),
        test.start(),
        test.series(),
        server.get().settings().externalLabels(),
        test.externalUrl(),
        test.alertChecks(),
        test.expressionChecks(),
        test.routing());
  }

  /// Opens the destination for the alerts of the test at a position.
  public RuleTestRun.Onward open(int index, VirtualLoop loop) {
    Test test = test(index);
    running =
        server.map(files ->
            new SimulatedServer(
                test, file.scenario(index), files, file.tests().evaluationInterval(), loop));
    if (running.isPresent()) {
      return running.get();
    }
    return routingOnly.isEmpty() || test.routing().isEmpty()
        ? RuleTestRun.Onward.NOWHERE
        : RoutingTest.of(test, loop, routingOnly.get());
  }

  /// The warnings about the test that ran last.
  public List<String> warnings() {
    return running.map(SimulatedServer::warnings).orElse(List.of());
  }
}
