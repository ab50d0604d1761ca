package tocsin.server.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;
import static tocsin.server.release.LastValidFixtureGenerator.FILES;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.TestMember;
import tocsin.server.release.DataFixture.Form;

/// The copy that a release made with `--config.keep-last-valid` starts a member whose files are
/// invalid.
@ParameterizedClass
@ValueSource(
    strings = {"0.5.0-last-valid", "0.6.0-last-valid", "0.7.0-last-valid", "0.8.0-last-valid"})
final class ReleasedLastValidTest {
  private static final List<String> COPIES =
      List.of("last-valid-config/files.json", "last-valid-config/web.json");

  @Parameter private String recording;
  @TempDir private Path folder;

  @Test
  void theDirectoryHasACopyOfEveryFile() throws IOException {
    DataFixture fixture = DataFixture.extract(recording, Form.DIRECTORY, folder);
    var copied = new HashMap<String, String>();
    for (String copy : COPIES) {
      JsonNode saved = new ObjectMapper().readTree(fixture.data().resolve(copy).toFile());
      for (var file : saved.path("contents").properties()) {
        copied.put(
            fixture.directory().relativize(Path.of(file.getKey())).toString(),
            new String(file.getValue().binaryValue(), UTF_8));
      }
    }
    assertThat(copied).isEqualTo(FILES);
  }

  @Test
  void aRestoredBackupHasNoCopy() throws IOException {
    assertThat(DataFixture.extract(recording, Form.BACKUP, folder).data().toFile().list())
        .contains("state")
        .doesNotContain("last-valid-config");
  }

  @Test
  @Tag("long")
  void aMemberStartsFromTheCopyAndRaisesAnAlert() throws Exception {
    extractWithInvalidFiles();
    var flags = new ArrayList<>(LastValidFixtureGenerator.flags(folder));
    flags.add("--web.listen-address=127.0.0.1:0");

    try (var member = TestMember.start(flags)) {
      Endpoint api = member.api();
      assertThat(
              api.json("/api/v2/receivers").valueStream().map(each -> each.path("name").asText()))
          .containsExactly("main", "included");
      eventually(() ->
          assertThat(api.json("/api/v1/rules").findValuesAsText("name"))
              .containsExactly("site", "kept"));
      assertThat(
              URI.create(api.url() + "/-/ready")
                  .toURL()
                  .openConnection()
                  .getHeaderField("Strict-Transport-Security"))
          .isEqualTo("max-age=77");
      eventually(() ->
          assertThat(api.json("/api/v2/alerts").at("/0/labels").properties())
              .containsExactlyInAnyOrder(
                  entry("alertname", new TextNode("TocsinConfigInvalid")),
                  entry("severity", new TextNode("critical"))));
      String group =
          URLEncoder.encode("{}:{alertname=\"TocsinConfigInvalid\"}", StandardCharsets.UTF_8);
      assertThat(
              api.send(
                  "POST", "/api/tocsin/v1/template/render?group=" + group, "{{ template 'site' }}"))
          .isEqualTo("Zürich");
    }
  }

  /// The copy names each file by its absolute path, so it is moved to this test's folder.
  private void extractWithInvalidFiles() throws IOException {
    DataFixture fixture = DataFixture.extract(recording, Form.DIRECTORY, folder);
    for (String name : COPIES) {
      Path copy = fixture.data().resolve(name);
      Files.writeString(
          copy, Files.readString(copy).replace(fixture.directory().toString(), folder.toString()));
    }
    // The patterns now match only new files, so the copy must also supply what they matched.
    for (String name : List.of("alertmanager.yml", "tocsin.yml", "new.tmpl", "new.rules")) {
      Files.writeString(folder.resolve(name), "{{ invalid");
    }
    // A mistake that could be a first login would let only senders in.
    Files.writeString(folder.resolve("web.yml"), "http_server_config: {http2: invalid}");
  }
}
