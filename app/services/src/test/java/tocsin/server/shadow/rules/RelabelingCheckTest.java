package tocsin.server.shadow.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;

/// What a server's configuration shows about rules that have no series on either side.
class RelabelingCheckTest {
  private static final String KEEP =
      "{source_labels: [__name__], regex: 'up|node_.*', action: keep}";
  private static final String PROMOTE =
      "alerting: {alert_relabel_configs: [{source_labels: [severity], regex: warning,"
          + " target_label: severity, replacement: critical}]}";

  private static Sides compared(String rules, String config) {
    var sides = new Sides(rules);
    sides.theirConfig(config);
    sides.pass(120);
    return sides;
  }

  private static String writing(String steps) {
    return "remote_write: [{write_relabel_configs: [" + steps + "]}]";
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '@',
      quoteCharacter = '^',
      textBlock =
          """
          crashes > 0              @ source_labels: [__name__], regex: up, action: keep                @ dropped
          {__name__=~"up|crashes"} @ source_labels: [__name__], regex: up, action: keep                @ dropped
          crashes                  @ source_labels: [__name__, job], regex: 'up;node', action: keep    @ dropped
          up                       @ source_labels: [__name__, job], regex: 'up;node', action: keep    @
          crashes                  @ source_labels: [__name__, job], regex: 'crashes;.*', action: drop @ dropped
          crashes                  @ source_labels: [__name__, job], regex: 'crashes;', action: drop   @
          up                       @ source_labels: [job], regex: node, action: keep                   @
          up{job="db"}             @ source_labels: [job], regex: node, action: keep                   @ dropped
          up{pod!=""}              @ regex: pod, action: labeldrop                                     @ relabeled
          up                       @ regex: pod, action: labeldrop                                     @
          up                       @ source_labels: [__name__], target_label: __name__, replacement: x @ relabeled
          """)
  void inputDiffersOnlyIfItIsCertainlyLost(String expression, String step, @Nullable String loss) {
    for (String type : List.of("alert", "record")) {
      assertThat(
              compared("{%s: a, expr: '%s'}".formatted(type, expression), writing("{" + step + "}"))
                  .findings())
          .isEqualTo(
              loss == null ? List.of() : List.of("rule different " + loss + "_by_remote_write"));
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{{ query \"METRIC\" | first | label \"team\" }}",
        "{{ with printf `METRIC{a=\"%s\"}` $labels.a | query }}x{{ end }}",
        "{{ range query (printf \"sum(METRIC{a=%q})\" $labels.a) }}x{{ end }}",
        "{{ $q := print \"METRIC{a=\\\"\" $labels.a \"\\\"}\" }}{{ query $q }}"
      })
  void theQueryOfATemplateIsInputToo(String template) {
    String rule = "{alert: A, expr: up > 5, annotations: {owner: '" + template + "'}}";
    assertThat(compared(rule.replace("METRIC", "node_owner"), writing(KEEP)).findings()).isEmpty();
    assertThat(
            compared(rule.replace("METRIC", "kube_owner"), writing(KEEP))
                .rule(0)
                .findings()
                .getFirst()
                .cause()
                .detail())
        .contains("template of owner", "drop kube_owner");
  }

  @Test
  void aRemoteWriteThatLeadsElsewhereDoesNotCount() {
    Sides sides =
        compared(
            "{alert: A, expr: crashes}",
            "remote_write: [{}, {write_relabel_configs: [" + KEEP + "]}]");
    assertThat(sides.findings()).containsExactly("rule undecided dropped_by_remote_write");
    sides.ours.add(Labels.of("__name__", "scrape_duration_seconds"), 0, 900, _ -> 1);
    sides.pass(120);
    assertThat(sides.findings()).isEmpty();
  }

  @Test
  void alertRelabelingDiffersUntilItIsCopied() {
    Sides sides =
        compared(
            "{alert: B, expr: up > 5}, {alert: A, expr: up > 5, labels: {severity:" + " warning}}",
            PROMOTE);
    assertThat(sides.rule(0).findings()).isEmpty();
    assertThat(sides.findings()).containsExactly("rule different alert_relabeling");
    assertThat(sides.warnings()).hasSize(1);
    sides.labelling = sides.theirLabelling;
    sides.pass(15);
    assertThat(sides.findings()).isEmpty();
    assertThat(sides.warnings()).isEmpty();
  }

  @Test
  void droppingTheReplicaLabelIsNoDifference() {
    Sides sides =
        compared(
            "{alert: A, expr: up > 5}",
            "{global: {external_labels: {replica: a}}, alerting:"
                + " {alert_relabel_configs: [{action: labeldrop, regex: replica}]}}");
    assertThat(sides.findings()).isEmpty();
    assertThat(sides.warnings()).isEmpty();
  }

  @Test
  void theReportHasEachCauseOnce() {
    Sides sides =
        compared(
            "{alert: A, expr: up, labels: {severity: warning}}, {alert: B, expr: b},"
                + " {alert: C, expr: c}",
            PROMOTE + "\n" + writing(KEEP));
    var report =
        new RulesReport(
            true,
            Optional.empty(),
            List.of(),
            List.of(),
            RulesReport.groups(sides.published.values(), RulesQuery.parse(_ -> null), sides.now));
    assertThat(report.causes())
        .extracting(each -> each.reason() + " " + each.rules())
        .containsExactly("dropped_by_remote_write 2", "alert_relabeling 1");
  }
}
