package tocsin.server.configapi;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.configapi.Client.CONFIG;
import static tocsin.server.configapi.Client.GROUPS;
import static tocsin.server.configapi.Client.expect;
import static tocsin.server.configapi.Client.parse;
import static tocsin.server.configapi.Client.path;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.Cli;
import tocsin.server.cli.command.Streams;

/// The subcommands for stored configuration, against a whole member.
@Tag("long")
class ConfigCommandsTest {
  @TempDir static Path root;
  private static ProxiedCluster cluster;

  @TempDir Path folder;

  private record Result(int status, String out, String err) {}

  @BeforeAll
  static void start() throws Throwable {
    cluster = new ProxiedCluster(root, 1);
    Files.writeString(
        root.resolve("http.yml"), "authorization: {credentials: root-0123456789abcdef}");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static Result run(String tenant, String... words) {
    var out = new ByteArrayOutputStream();
    var err = new ByteArrayOutputStream();
    var arguments = new ArrayList<>(List.of(words));
    arguments.addAll(
        List.of(
            "--alertmanager.url=" + cluster.url(),
            "--http.config.file=" + root.resolve("http.yml"),
            "--tenant=" + tenant));
    int status =
        Cli.runIsolated(
            new Streams(
                InputStream.nullInputStream(),
                new PrintStream(out, true, UTF_8),
                new PrintStream(err, true, UTF_8)),
            arguments.toArray(String[]::new));
    return new Result(status, out.toString(UTF_8), err.toString(UTF_8));
  }

  private void write(String file, String text) throws IOException {
    Files.createDirectories(folder.resolve(file).getParent());
    Files.writeString(folder.resolve(file), text);
  }

  @Test
  void syncWritesOnlyWhatDiffersAndDeletesOtherNamespacesOnlyWhenAsked() throws Exception {
    Client client = cluster.as("root").of("ci");
    expect(202, client.post(path("manual"), "{name: g, rules: []}"));
    write(
        "web/api.yml",
        "groups: [{name: a, rules: [{alert: A, expr: ' up == 0', labels: {b: 1, a: x}}]},"
            + " {name: b}]");
    write("db.yaml", "namespace: data bases\ngroups: [{name: c, rules: [{record: c, expr: up}]}]");
    write(".github/ci.yml", "on: push");
    String at = folder.toString();

    Result first = run("ci", "rules", "sync", at);
    assertThat(first.out())
        .as(first.err())
        .contains("created web/api/a", "3 created, 0 updated, 0 deleted, 0 unchanged");
    assertThat(first.err()).contains("--prune: manual");
    int writes = cluster.writes();
    assertThat(run("ci", "rules", "sync", at).out())
        .isEqualTo("0 created, 0 updated, 0 deleted, 3 unchanged\n");
    assertThat(run("ci", "rules", "diff", "--check", at).status()).isZero();

    write("web/api.yml", "groups: [{name: a, rules: [{alert: A, expr: up == 1}]}]");
    Result diff = run("ci", "rules", "diff", "--check", at);
    assertThat(diff.status()).isEqualTo(2);
    assertThat(diff.out())
        .contains(
            "-    expr: \" up == 0\"\n",
            "+    expr: up == 1\n",
            "0 to create, 1 to update, 1 to delete");
    assertThat(cluster.writes()).isEqualTo(writes);

    assertThat(run("ci", "rules", "sync", "--prune", at).out())
        .contains("0 created, 1 updated, 2 deleted, 1 unchanged");
    assertThat(client.yaml(GROUPS).findValuesAsText("name")).containsExactly("c", "a");
  }

  @Test
  void diffAndSyncWarnOfAVariableThatStaysText() throws Exception {
    write("env.yml", "groups: [{name: g, rules: [{alert: A, expr: 'up{job=\"%{PATH}\"}'}]}]");
    write("plain.yml", "groups: [{name: g, rules: [{alert: B, expr: up}]}]");
    for (String command : List.of("diff", "sync", "sync")) {
      Result result = run("variables", "rules", command, folder.toString());
      assertThat(result.status()).isZero();
      assertThat(result.err()).hasLineCount(1).contains("env.yml", "%{PATH} is expanded only");
    }
  }

  @Test
  void anEmptyMistypedOrInvalidFolderChangesNothing() throws Exception {
    expect(202, cluster.as("root").of("safe").post(path("n"), "{name: g, rules: []}"));
    int writes = cluster.writes();
    String at = folder.toString();

    assertThat(run("safe", "rules", "sync", "--prune", at + "x").err()).contains("is not a folder");
    assertThat(run("safe", "rules", "sync", "--prune", "").err()).contains("is not a folder");
    assertThat(run("safe", "rules", "sync", "--prune", at).err()).contains("has no rule groups");
    write("good.yml", "groups: [{name: a}]");
    assertThat(run("", "rules", "sync", "--prune", at).err()).contains("invalid tenant");
    write("n.yml", "group: [{name: g}]");
    assertThat(run("safe", "rules", "sync", at).err()).contains("n.yml:1", "group");
    write("n.yml", "groups: [{name: g}]\n---\ngroups: [{name: h, rules: [{typo: 1}]}]");
    assertThat(run("safe", "rules", "sync", at).err()).contains("n.yml:3", "typo");
    write("n.yml", "namespace: good\ngroups: [{name: a}]");
    assertThat(run("safe", "rules", "sync", at).err()).contains("good/a is defined twice");
    write("n.yml", "groups:\n- {name: g, rules: [{record: r, expr: 'sum('}]}");
    Result invalid = run("safe", "rules", "sync", at);
    assertThat(invalid.err()).contains("n.yml:2", "could not parse");
    assertThat(invalid.status()).isEqualTo(1);

    assertThat(cluster.writes()).isEqualTo(writes);
  }

  @Test
  void aDeletedGroupHasVersionsAndCanBeRestored() throws Exception {
    Client client = cluster.as("root").of("undo");
    for (String expression : List.of("old", "new", "new")) {
      expect(202, client.post(path("a/b"), "name: g\nrules:\n- record: r\n  expr: " + expression));
    }
    assertThat(run("undo", "rules", "changes", "a/b", "g").out())
        .contains("-  expr: old\n+  expr: new\n");
    expect(202, client.delete(path("a/b", "g")));

    List<String> history = run("undo", "rules", "history", "a/b", "g").out().lines().toList();
    assertThat(history).hasSize(4);
    assertThat(history.get(1)).contains("root", "deleted");
    assertThat(run("undo", "rules", "rollback", "a/b", "g", "--to=nothing").err())
        .contains("404: there is no version");
    assertThat(
            run("undo", "rules", "rollback", "a/b", "g", "--to=" + history.getLast().split(" ")[0])
                .out())
        .startsWith("Restored");
    assertThat(client.yaml(path("a/b", "g")).findValuesAsText("expr")).containsExactly("old");
  }

  @Test
  void theAlertmanagerConfigurationRollsBackWithItsTemplates() throws Exception {
    Client client = cluster.as("shop");
    String upload =
        "{template_files: {a.tmpl: %s}, alertmanager_config: '{route: {receiver: x},"
            + " receivers: [{name: x}]}'}";
    expect(201, client.post(CONFIG, upload.formatted("old")));
    expect(201, client.post(CONFIG, upload.formatted("new")));

    assertThat(run("shop", "config", "changes").out()).contains("+++ a.tmpl", "-old\n+new\n");
    String first =
        parse(run("shop", "config", "history", "-o", "json").out()).at("/versions/1/id").asText();
    assertThat(run("shop", "config", "rollback", "--to", first).status()).isZero();
    assertThat(client.yaml(CONFIG)).isEqualTo(parse(upload.formatted("old")));
  }

  @Test
  void aRestoredBackupHasTheGroups() throws Throwable {
    Client client = cluster.as("bank");
    expect(202, client.post(path("n"), "{name: saved, rules: []}"));
    String archive = folder.resolve("backup.zip").toString();
    assertThat(
            Cli.runSilently(
                "backup",
                archive,
                "--alertmanager.url=" + cluster.url(),
                "--http.config.file=" + root.resolve("http.yml")))
        .isZero();
    Path other = Files.createDirectory(folder.resolve("other"));
    assertThat(Cli.runSilently("restore", archive, "--storage.path=" + other.resolve("data0")))
        .isZero();

    try (var restored = new ProxiedCluster(other, 1)) {
      assertThat(restored.as("bank").yaml(GROUPS).findValuesAsText("name"))
          .containsExactly("saved");
    }
  }
}
