package tocsin.server.configs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

class YamlPrinterTest {
  private static final List<String> PIECES =
      List.of(
          "a",
          "up",
          " ",
          "  ",
          "\n",
          "\n",
          "\t",
          "\r",
          ": ",
          " #",
          "'",
          "\"",
          "\\",
          "-",
          "---",
          "...",
          "{{ x }}",
          "ü",
          "😀",
          Character.toString(0x85),
          Character.toString(0x2028),
          Character.toString(0xfeff),
          "\0",
          "1",
          "5m",
          "null",
          "|",
          "%");

  @Test
  void everyTextReadsBackUnchanged() {
    var random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      String text =
          random
              .ints(random.nextInt(7), 0, PIECES.size())
              .mapToObj(PIECES::get)
              .collect(Collectors.joining());
      Map<String, Object> tree = Map.of(text, List.of(Map.of("expr", text), Map.of("next", "x")));
      String printed = YamlPrinter.print(tree);

      assertThat(new Load(LoadSettings.builder().build()).loadFromString(printed))
          .as(printed)
          .isEqualTo(tree);
    }
  }

  @Test
  void theCanonicalFormHasOnlyWhatGrafanaKnowsAndQuotesWhatGoWouldMisread() {
    String sent =
        """
        rules: [{expr: "a\\n+ b\\n", record: r, labels: {z: on, a: 1:30}, annotations: {}, debug: false}, ~]
        partial_response_strategy: warn
        eval_delay: 1m
        labels: {}
        name: "2024-01-01"
        """;

    assertThat(YamlPrinter.print(GroupYaml.tree(sent)))
        .isEqualTo(
            """
            name: "2024-01-01"
            query_offset: 1m
            rules:
              - record: r
                expr: |
                  a
                  + b
                labels:
                  a: "1:30"
                  z: "on"
            """);
  }
}
