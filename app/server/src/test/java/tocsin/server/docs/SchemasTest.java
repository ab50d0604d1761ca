package tocsin.server.docs;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SpecVersion;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.schema.CoreSchema;
import tocsin.server.docs.Manual.Example;
import tocsin.server.files.FileSchemas;

/// Validates the manual's examples against the JSON Schemas, as an editor would.
final class SchemasTest {
  private static List<String> errors(String name, String yaml) {
    return JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V7)
        .getSchema(FileSchemas.of(name).orElseThrow())
        .validate(
            new ObjectMapper()
                .valueToTree(
                    new Load(LoadSettings.builder().setSchema(new CoreSchema()).build())
                        .loadFromString(yaml)))
        .stream()
        .map(String::valueOf)
        .toList();
  }

  static Stream<Example> examples() {
    return ExamplesTest.files()
        .filter(each -> each.text().matches("(?s)# (alertmanager|tocsin)\\.yml\n.*"));
  }

  @ParameterizedTest
  @MethodSource("examples")
  void anExampleIsValid(Example example) {
    assertThat(errors(example.text().replaceFirst("(?s)# (\\w+).*", "$1"), example.text()))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          alertmanager | route: {routes: [{routes: [{routes: [{reciever: a}]}]}]}                     | reciever
          alertmanager | route: {group_wait: 30}                                                      | group_wait
          alertmanager | route: {routes: {}}                                                          | routes
          alertmanager | receivers: [{name: a, slack_configs: [{http_config: {tls_config: {k: a}}}]}] | tls_config
          tocsin       | on_call: {schedules: {db: {rotation: []}}}                                   | rotation
          tocsin       | outbox: {standard: {}}                                                       | standard
          """)
  void aMistakeIsNamed(String name, String yaml, String key) {
    assertThat(errors(name, yaml)).singleElement().asString().contains(key);
  }
}
