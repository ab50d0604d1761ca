package tocsin.server.reload;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static tocsin.testkit.Await.eventually;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

@Tag("long")
class LastValidConfigTest {
  private static final String KEEP = "--config.keep-last-valid";
  private static final String OFF = "--no-config.keep-last-valid";
  private static final String DEFAULT = "--log.level=info";
  private static final String MISSPELT = "{route: {receiver: hunter2}, receivers: [{name: a}]}";

  @TempDir Path root;
  private Installation site;

  @BeforeEach
  void writeValidFiles() throws IOException {
    site = new Installation(root);
    write(
        "alertmanager.yml",
        Files.readString(root.resolve("alertmanager.yml"))
            + "templates: ['*.tmpl']\ninclude: [team.yml]\n");
    write("team.yml", "receivers: [{name: included}]");
    write("a.tmpl", "{{ define \"a\" }}{{ end }}");
    write("a.rules", "groups: [{name: g, rules: [{record: kept, expr: up}]}]");
    write("tocsin.yml", "rule_files: ['*.rules']");
    write("web.yml", "{}");
  }

  @AfterEach
  void stop() {
    site.close();
  }

  private void write(String name, String text) throws IOException {
    Files.writeString(root.resolve(name), text);
  }

  private Endpoint start(String flag) throws Exception {
    return site.tocsin(
        "data",
        flag,
        "--tocsin.config=" + root.resolve("tocsin.yml"),
        "--web.config.file=" + root.resolve("web.yml"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "alertmanager.yml|" + MISSPELT,
        "team.yml|hunter2: []",
        "new.tmpl|{{ hunter2 }}",
        "a.rules|groups: hunter2",
        "tocsin.yml|storages: [{name: s, query: {urls: [\"https://localhost:1\"],"
            + " http_config: {tls_config: {ca_file: absent}}}}]",
        "web.yml|rate_limit: {hunter2: 1}"
      })
  void aMemberStartsDespiteAMistakeAndPagesAboutIt(String file, String mistake) throws Exception {
    site.stop(start(KEEP));
    write(file, mistake);

    Endpoint api = start(KEEP);

    eventually(() -> assertThat(site.pages()).containsExactly("TocsinConfigInvalid firing"));
    assertThat(api.get("/api/v2/alerts")).doesNotContain("hunter2");
    assertThat(api.get("/api/v2/receivers")).contains("included");
    eventually(() -> assertThat(api.get("/api/v1/rules")).contains("kept"));
    assertThat(api.get("/metrics")).contains("config_last_reload_successful 0");
    assertThat(api.get("/metrics")).doesNotContain("kind=\"reload_failed\",state=\"pending\"");
  }

  @ParameterizedTest
  @CsvSource({"alertmanager.yml", "web.yml"})
  void byDefaultAStartFromTheCopyIsReportedLikeARefusedReload(String file) throws Exception {
    site.stop(start(DEFAULT));
    write(file, "rate_limit: {hunter2: 1}");

    Endpoint api = start(DEFAULT);
    api.fire("Down/1");

    eventually(
        () -> assertThat(api.get("/metrics")).contains("kind=\"reload_failed\",state=\"pending\""));
    eventually(() -> assertThat(site.pages()).containsExactly("Down firing"));
    assertThat(api.get("/api/v2/alerts")).doesNotContain("Tocsin");
  }

  @Test
  void aFirstStartWithInvalidFilesFails() throws Exception {
    write("alertmanager.yml", MISSPELT);

    assertThatThrownBy(() -> start(DEFAULT)).hasMessageContaining("hunter2");
  }

  @Test
  void byDefaultARefusedReloadWillRaiseAnAlarmOfItsOwn() throws Exception {
    Endpoint api = start(DEFAULT);
    write("alertmanager.yml", MISSPELT);
    assertThatThrownBy(() -> api.send("POST", "/-/reload", "")).hasMessageContaining("500");

    eventually(
        () -> assertThat(api.get("/metrics")).contains("kind=\"reload_failed\",state=\"pending\""));
  }

  @Test
  void theCopyFollowsReloadsAndReplacesDeletedFilesUntilTheyAreCorrected() throws Exception {
    Endpoint api = start(KEEP);
    write("team.yml", "receivers: [{name: second}]");
    api.send("POST", "/-/reload", "");
    site.stop(api);
    Files.delete(root.resolve("team.yml"));
    Files.delete(root.resolve("a.tmpl"));
    site.stop(start(KEEP));

    api = start(KEEP);
    assertThat(api.get("/api/v2/receivers")).contains("second");
    write("team.yml", "receivers: [{name: third}]");
    api.send("POST", "/-/reload", "");
    assertThat(api.get("/api/v2/receivers")).contains("third");
    assertThat(Files.getPosixFilePermissions(root.resolve("data/last-valid-config/files.json")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }

  @Test
  void authenticationThatWasAddedWhileRunningSurvivesAMistake() throws Exception {
    Endpoint before = start(KEEP);
    Path copy = root.resolve("data/last-valid-config/web.json");
    String open = Files.readString(copy);
    write("web.yml", "bearer_tokens: {a: {token: 0123456789abcdef0123456789abcdef}}");
    eventually(() -> assertThat(Files.readString(copy)).isNotEqualTo(open));
    site.stop(before);
    write("web.yml", "bearer_token: {}");

    Endpoint after = start(KEEP);
    assertThatThrownBy(() -> after.get("/api/v2/alerts")).hasMessageContaining("401");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bearer_tokens: {a: {token: 0123456789abcdef0123456789abcdef, role: administrator}}",
        "bearer_token: {a: {token: 0123456789abcdef0123456789abcdef}}",
        "basic_auth_users: {ann: unhashed}",
        "basic_auth_users: {ann: [",
        "basic_auth_users ann",
        "tls_server_config: {cert_file: a, key_file: b, client_auth_type: Require}",
        "tls_server_config: {cert_file: a, key_file: b, client_auth_type:"
            + " RequireAndVerifyClientCert}"
      })
  void aFirstLoginWithAMistakeServesOnlySenders(String mistake) throws Exception {
    Endpoint running = start(DEFAULT);
    write("web.yml", mistake);
    assertThatThrownBy(() -> running.get("/api/v2/alerts")).hasMessageContaining("403");
    site.stop(running);

    Endpoint api = start(DEFAULT);

    for (String path : List.of("/", "/api/v2/alerts", "/api/v2/silences", "/metrics")) {
      assertThatThrownBy(() -> api.get(path)).as(path).hasMessageContaining("403");
    }
    assertThatThrownBy(() -> api.send("POST", "/api/v2/silences", "{}"))
        .hasMessageContaining("403");
    assertThat(api.get("/-/ready")).isEqualTo("OK");
    api.fire("Down/1");
    eventually(() -> assertThat(site.pages()).containsExactly("Down firing"));

    write("web.yml", "{}");
    assertThat(api.json("/api/v2/silences")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http_server_config: {headers: {X-Frame-Options: never}}",
        "tls_server_config: {cert_file: absent, key_file: absent}"
      })
  void aMistakeInAFileWithoutALoginClosesNothing(String mistake) throws Exception {
    site.stop(start(DEFAULT));
    write("web.yml", mistake);

    assertThat(start(DEFAULT).json("/api/v2/silences")).isEmpty();
  }

  @Test
  void anOptionalFileMayBeMissingAndAppliesOnceItIsValid() throws Exception {
    Path own = root.resolve("later.yml");
    String[] flags = {KEEP, "--tocsin.config=" + own, "--tocsin.config.optional"};
    assertThatThrownBy(() -> site.tocsin("data", KEEP, "--tocsin.config=" + own))
        .hasMessageContaining("no such file");
    site.stop(site.tocsin("data", flags));

    Files.writeString(own, "rule_file: ['*.rules']");
    Endpoint api = site.tocsin("data", flags);
    eventually(() -> assertThat(site.pages()).containsExactly("TocsinConfigInvalid firing"));

    Files.writeString(own, "rule_files: ['*.rules']");
    api.send("POST", "/-/reload", "");
    eventually(() -> assertThat(api.get("/api/v1/rules")).contains("kept"));
  }

  @Test
  void withoutAUsableCopyAMistakeEndsTheStart() throws Exception {
    site.stop(start(KEEP));
    write("alertmanager.yml", MISSPELT);
    assertThatThrownBy(() -> start(OFF)).hasMessageContaining("hunter2");
    write("data/last-valid-config/files.json", "{}");
    assertThatThrownBy(() -> start(KEEP)).hasMessageContaining("hunter2");

    site.configure("");
    site.stop(start(OFF));
    assertThat(root.resolve("data/last-valid-config")).isEmptyDirectory();
  }

  @ParameterizedTest
  @CsvSource({"basic_auth_users: {},true", "basic_auth_users: {},false", "'',true"})
  void aRestartAcceptsNoWebConfigurationThatAReloadRejects(String blank, boolean whileRunning)
      throws Exception {
    write("web.yml", "bearer_tokens: {a: {token: 0123456789abcdef0123456789abcdef}}");
    Endpoint before = start(KEEP);
    if (whileRunning) {
      write("web.yml", blank);
      var problems =
          HttpRequest.newBuilder(URI.create(before.url() + "/api/tocsin/v1/problems"))
              .header("Authorization", "Bearer 0123456789abcdef0123456789abcdef")
              .build();
      try (var client = HttpClient.newHttpClient()) {
        eventually(() ->
            assertThat(client.send(problems, HttpResponse.BodyHandlers.ofString()).body())
                .contains("The web configuration is invalid"));
      }
    }
    site.stop(before);
    write("web.yml", blank);

    Endpoint after = start(KEEP);
    assertThatThrownBy(() -> after.get("/api/v2/alerts")).hasMessageContaining("401");
    eventually(() -> assertThat(site.pages()).contains("TocsinConfigInvalid firing"));

    site.stop(after);
    write("web.yml", "{}");
    assertThat(start(KEEP).json("/api/v2/silences")).isEmpty();
  }
}
