package tocsin.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.gotemplate.Limits;
import tocsin.labels.Labels;
import tocsin.template.GoTemplates;
import tocsin.template.TemplateException;

final class TemplateWordingTest {
  private final TemplateWording wording;

  TemplateWordingTest() throws TemplateException {
    wording =
        new TemplateWording(
            GoTemplates.load(List.of(), InstantSource.fixed(Fixtures.NOW), Limits.DEFAULT),
            "http://am.example:9093");
  }

  @Test
  void templatesSeeTheNotification() throws WordingException {
    BoundTemplates templates =
        wording.about(Fixtures.notification(Fixtures.firing("a"), Fixtures.resolved("b")));
    assertThat(templates.text("{{ template \"slack.default.title\" . }}"))
        .isEqualTo("[FIRING:1] HighCPU sre (node critical)");
    assertThat(templates.text("{{ .Receiver }} {{ .Status }} {{ .Alerts.Resolved | len }}"))
        .isEqualTo("team\\.x firing 1");
    assertThat(templates.html("{{ \"<b>\" }}")).isEqualTo("&lt;b&gt;");
    assertThatThrownBy(() -> templates.text("{{ .Nothing }}")).isInstanceOf(WordingException.class);
  }

  @Test
  void fieldsAndRouteLabelsSeeTheGroupKey() throws WordingException {
    var notification = Fixtures.notification(Fixtures.firing("a"));
    BoundTemplates templates = wording.about(notification);

    assertThat(templates.text("{{ .GroupKey }}")).isNotEmpty().isEqualTo(notification.groupKey());
    assertThat(Structured.of(Map.of("all", "{{ toJson . }}")).renderMap(templates).get("all"))
        .asInstanceOf(MAP)
        .containsEntry("groupKey", notification.groupKey());
    assertThat(new RouteLabelWords(wording).render(Map.of("key", "{{ .GroupKey }}"), notification))
        .isEqualTo(Labels.of("key", notification.groupKey()));
  }

  @Test
  void structuresBecomeJson() throws WordingException {
    BoundTemplates templates = wording.about(Fixtures.notification(Fixtures.firing("a")));
    Map<String, Object> details =
        Structured.of(
                Map.of(
                    "n", "{{ .Alerts.Firing | len }}",
                    "firing", "{{ .Alerts.Firing | toJson }}"))
            .renderMap(templates);
    assertThat(details.get("n")).isEqualTo(1L);
    assertThat(details.get("firing")).isInstanceOf(List.class);
  }

  @Test
  void routeLabelsMayReferenceEachOtherWithoutCycles() {
    Labels labels =
        new RouteLabelWords(wording)
            .render(
                Map.of(
                    "a", "{{ routeLabels \"b\" }}!",
                    "b", "{{ .CommonLabels.job }}",
                    "c", "{{ routeLabels \"d\" }}",
                    "d", "{{ routeLabels \"c\" }}",
                    "e", "{{ .Nothing }}"),
                Fixtures.notification(Fixtures.firing("x")));
    assertThat(labels).isEqualTo(Labels.of("a", "node!", "b", "node"));
  }
}
