package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.marcnuri.helm.Helm;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;

/// Renders the chart with the real `helm`, which is newer than the library of the quick tests.
@Tag("peers")
@Jvms(0)
class ChartHelmIT {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "helm/tocsin/values.yaml",
        "kube-prometheus-stack/beside.yaml",
        "trial/paging.yaml",
        "trial/secured.yaml",
        "trial/settings.yaml"
      })
  void helmAcceptsTheValuesAndRendersWhatTheLibraryDoes(String name) {
    Path values = ChartTest.DEPLOY.resolve(name);
    String helm = Commands.require("helm").toString();
    String chart = ChartTest.CHART.toString();
    Commands.run(List.of(helm, "lint", "--strict", chart, "--values=" + values)).required();

    String rendered =
        Commands.run(List.of(helm, "template", "x", chart, "--namespace=ops", "--values=" + values))
            .required();

    String expected =
        new Helm(ChartTest.CHART)
            .template()
            .withName("x")
            .withNamespace("ops")
            .withValuesFile(values)
            .call();
    assertThat(rendered).doesNotContain("is unknown");
    assertThat(ChartTest.objects(rendered)).isNotEmpty().isEqualTo(ChartTest.objects(expected));
  }
}
