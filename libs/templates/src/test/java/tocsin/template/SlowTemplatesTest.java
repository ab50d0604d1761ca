package tocsin.template;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.gotemplate.Limits;
import tocsin.labels.Labels;
import tocsin.metering.Pacing;

class SlowTemplatesTest {
  private static final String SLOW = "{{ range 200000 }}{{ $a := 1 }}{{ end }}";

  private final Templates templates =
      new MarkedTemplates(
          GoTemplates.load(List.of(), InstantSource.system(), Limits.DEFAULT),
          new MustacheTemplates(Limits.DEFAULT));

  SlowTemplatesTest() throws TemplateException {}

  private String render(String receiver, String template) throws TemplateException {
    return templates.expandText(
        template,
        TemplateData.of(
            new TemplateData.Facts(
                receiver,
                "firing",
                List.of(),
                "",
                Labels.EMPTY,
                Labels.EMPTY,
                Labels.EMPTY,
                Labels.EMPTY,
                "",
                "")));
  }

  @Test
  void anotherTeamsTemplateOvertakesAStorm() throws Exception {
    int count = 8 * Runtime.getRuntime().availableProcessors();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<String>> storm =
          Stream.generate(() -> threads.submit(() -> render("bank/chat", SLOW)))
              .limit(count)
              .toList();
      Future<Long> before =
          threads.submit(() -> {
            var _ = render("shop/chat", SLOW);
            return storm.stream().filter(Future::isDone).count();
          });
      assertThat(before.get()).isLessThan(count / 2);
    }
  }

  @Test
  void workThatCannotWaitIsStopped() {
    assertThatThrownBy(() -> Pacing.within(1_000, () -> render("bank/chat", SLOW)))
        .hasMessageContaining("too many steps");
  }
}
