package tocsin.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.gotemplate.Limits;

/// Every template renders or fails with a message, within its limits.
///
/// `-Dtocsin.fuzz` sets the count, and `-Dtocsin.fuzz.seed` the first seed.
final class FuzzTest {
  private static final int INPUTS = Integer.getInteger("tocsin.fuzz", 20_000);
  private static final long SEED = Long.getLong("tocsin.fuzz.seed", 1);
  private static final int MAX_LENGTH = 100_000;
  private static final Limits LIMITS = new Limits(200_000, MAX_LENGTH, 50);

  private static final String[] WORDS =
      ("{{ }} {{- -}} {{/* */}} ( ) | := = , . $ $x $. \" ` ' \\ if else end range with break"
              + " continue define template block nil true false and or not eq ne lt le gt ge len"
              + " index slice print printf println html js urlquery call .Alerts .Alerts.Firing"
              + " .Labels .CommonLabels .GroupLabels.SortedPairs .Status .StartsAt .Nope range"
              + " $i, $e := toUpper title join match reReplaceAll safeHtml safeUrl stringSlice"
              + " date tz since now humanizeDuration toDate toJson base64encode base64decode"
              + " list append dict routeLabels \"%d\" \"%999999999s\" \"%v\" \"%#v\" \"%x\""
              + " \"(a*)*b\" \"slack.default.title\" 0 1 -1 1e9 0x1p-2 'a' 99999999999999999999"
              + " 1i <a href=\" <script> </script> <style> <!-- --> onclick=' > é \0 \n")
          .split(" ");

  private final Random random = new Random(SEED);
  private final List<String> corpus = corpus();
  private final TemplateData data = Example.both();
  private final GoTemplates templates = load();

  private static GoTemplates load() {
    try {
      return GoTemplates.load(List.of(), InstantSource.fixed(Instant.EPOCH), LIMITS);
    } catch (TemplateException e) {
      throw new AssertionError(e);
    }
  }

  private static List<String> corpus() {
    var json = new ObjectMapper();
    try {
      var all = new ArrayList<String>();
      for (String line : AmtoolTest.resource("corpus.jsonl").split("\n")) {
        all.add(json.readTree(line).get("template").textValue());
      }
      for (Path file : WholeTemplatesTest.files()) {
        all.add(Files.readString(file) + WholeTemplatesTest.MAIN);
      }
      return all;
    } catch (IOException e) {
      throw new AssertionError(e);
    }
  }

  private String word() {
    return WORDS[random.nextInt(WORDS.length)];
  }

  private String soup() {
    var text = new StringBuilder("{{ ");
    for (int i = random.nextInt(16); i >= 0; i--) {
      text.append(word()).append(random.nextInt(4) == 0 ? "" : " ");
    }
    return text.append(random.nextInt(3) == 0 ? "" : " }}").toString();
  }

  private String mutated() {
    var text = new StringBuilder(corpus.get(random.nextInt(corpus.size())));
    for (int i = random.nextInt(4); i >= 0; i--) {
      int from = random.nextInt(text.length() + 1);
      int to = Math.min(text.length(), from + random.nextInt(12));
      switch (random.nextInt(5)) {
        case 0 -> text.delete(from, to);
        case 1 -> text.insert(from, text.substring(from, to));
        case 2 -> text.insert(from, " " + word() + " ");
        case 3 -> text.insert(from, corpus.get(random.nextInt(corpus.size())));
        default -> text.replace(from, to, word());
      }
    }
    return text.toString();
  }

  @Test
  void everyTemplateTerminates() {
    int rendered = 0;
    for (int i = 0; i < INPUTS; i++) {
      random.setSeed(SEED + i);
      String template = random.nextInt(3) == 0 ? soup() : mutated();
      boolean html = random.nextBoolean();
      try {
        String text =
            html ? templates.expandHtml(template, data) : templates.expandText(template, data);
        assertThat(text.length()).as(template).isLessThanOrEqualTo(MAX_LENGTH);
        rendered++;
      } catch (TemplateException e) {
        assertThat(e).as(template).message().isNotBlank();
      } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
        throw new AssertionError("seed " + (SEED + i) + ", html " + html + ": " + template, e);
      }
    }
    assertThat(rendered).isBetween(INPUTS / 20, INPUTS - 1);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{{ define \"x\" }}{{ template \"x\" }}{{ end }}{{ template \"x\" }}",
        "{{ define \"x\" }}{{ template \"x\" . }}{{ template \"x\" . }}{{ end }}"
            + "{{ template \"x\" . }}",
        "{{ printf \"%999999d\" 1 }}",
        "{{ printf \"%*d\" 999999 1 }}",
        "{{ printf \"%.999999f\" 1.0 }}",
        "{{ range 1000000000 }}{{ end }}",
        "{{ range 1000000000 }}x{{ end }}",
        "{{ $x := \"xxxxxxxx\" }}{{ range 100 }}{{ $x = print $x $x }}{{ end }}",
        "{{ $x := list 1 }}{{ range 100 }}{{ $x = list $x $x }}{{ end }}{{ $x }}",
        "{{ $x := list 1 }}{{ range 100000 }}{{ $x = list $x }}{{ end }}{{ toJson $x }}",
        "{{ $x := \"aaaaaaaa\" }}{{ range 20 }}{{ $x = reReplaceAll \"a\" \"aa\" $x }}{{"
            + " end }}"
      })
  void runawayTemplatesAreStopped(String template) {
    assertThatThrownBy(() -> templates.expandText(template, data))
        .as(template)
        .isInstanceOf(TemplateException.class);
    assertThatThrownBy(() -> templates.expandHtml(template, data))
        .as(template)
        .isInstanceOf(TemplateException.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "(",
        "{{ if 1 }}",
        "{{ with 1 }}",
        "{{ range . }}",
        "{{ define \"x\" }}",
        "-",
        ".a",
        "{{ if 1 }}{{ else ",
        "| print ",
        "<a ",
        "not "
      })
  void deepNestingDoesNotOverflowTheStack(String again) {
    for (String before : new String[] {"", "{{ "}) {
      String template = before + again.repeat(100_000);
      for (String end : new String[] {"", " 1 }}", ")".repeat(100_000) + "}}"}) {
        try {
          templates.expandText(template + end, data);
          templates.expandHtml(template + end, data);
        } catch (TemplateException e) {
          assertThat(e).message().isNotBlank();
        }
      }
    }
  }
}
