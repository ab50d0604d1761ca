package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

import tocsin.config.TocsinFile;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.flags.CommandLineReader.Request;
import tocsin.yaml.Problems;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The chart is rendered by Helm itself, and what comes out is read as Kubernetes's API would read
/// it: a field that it does not know is an error.
class ChartTest {
    private static final Path DEPLOY = Path.of(System.getProperty("tocsin.root"), "deploy");
    private static final Path CHART = DEPLOY.resolve("helm/tocsin");
    private static final Map<String, Class<?>> KINDS =
            Map.of(
                    "Service", Service.class,
                    "ConfigMap", ConfigMap.class,
                    "Secret", Secret.class,
                    "StatefulSet", StatefulSet.class,
                    "PodDisruptionBudget", PodDisruptionBudget.class);
    private static final ObjectMapper STRICT =
            new ObjectMapper()
                    .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
                    .setAnnotationIntrospector(
                            new JacksonAnnotationIntrospector() {
                                @Override
                                public Boolean hasAnySetter(Annotated each) {
                                    return false;
                                }
                            });

    private static List<Object> objects(String yaml) {
        var objects = new ArrayList<>();
        for (Object each : new Load(LoadSettings.builder().build()).loadAllFromString(yaml)) {
            if (each instanceof Map<?, ?> document) {
                Class<?> kind = KINDS.get(String.valueOf(document.get("kind")));
                assertThat(kind).as("%s", document.get("kind")).isNotNull();
                objects.add(STRICT.convertValue(document, kind));
            }
        }
        return objects;
    }

    private static <T> List<T> only(List<Object> objects, Class<T> kind) {
        return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static String rendered() {
        return new Helm(CHART).template().withName("tocsin").withNamespace("default").call();
    }

    private static PodTemplateSpec pods(List<Object> objects) {
        return only(objects, StatefulSet.class).getFirst().getSpec().getTemplate();
    }

    private static Container member(List<Object> objects) {
        return pods(objects).getSpec().getContainers().getFirst();
    }

    @Test
    void helmFindsNothingWrong() {
        LintResult lint = new Helm(CHART).lint().strict().call();
        assertThat(lint.isFailed()).as("%s", lint.getMessages()).isFalse();
    }

    @Test
    void kubernetesKnowsEveryField() {
        List<Object> objects = objects(rendered());
        assertThat(only(objects, Service.class)).hasSize(2);
        assertThat(only(objects, PodDisruptionBudget.class)).hasSize(1);
        assertThat(only(objects, StatefulSet.class)).hasSize(1);
    }

    @Test
    void aFieldThatIsMisspeltIsAnError() {
        assertThatThrownBy(() -> objects("{kind: Service, spec: {clusterIp: None}}"))
                .hasMessageContaining("clusterIp");
    }

    @Test
    void theProgramTakesTheArgumentsAndTheFiles() {
        List<Object> objects = objects(rendered());
        String[] line =
                member(objects).getArgs().stream()
                        .map(word -> word.replace("$(POD_IP)", "10.0.0.7"))
                        .toArray(String[]::new);
        assertThat(CommandLineReader.read(line)).isInstanceOf(Request.Serve.class);
        assertThat(only(objects, Secret.class).getFirst().getStringData())
                .containsOnlyKeys("alertmanager.yml", "tocsin.yml");
    }

    @Test
    void rulesSecretsAndFlagsFindTheirPlaces(@TempDir Path folder) throws IOException {
        Path values =
                Files.writeString(
                        folder.resolve("values.yaml"),
                        """
                        rules: {node.yml: {groups: [{name: node, rules: []}]}}
                        cluster: {secretName: mesh}
                        extraArgs: [--log.level=debug]
                        javaOptions: -Xss512k
                        storage: {className: fast}
                        podAnnotations: {team: a}
                        """);
        String yaml = new Helm(CHART).template().withName("x").withValuesFile(values).call();
        assertThat(member(objects(yaml)).getArgs())
                .contains("--log.level=debug", "--cluster.secret-file=/etc/tocsin-cluster/secret");
        assertThat(only(objects(yaml), ConfigMap.class).getLast().getData())
                .hasEntrySatisfying("node.yml", text -> assertThat(text).contains("name: node"));
    }

    @Test
    void pagesBelowAPathAreProbedThereAndFilesFindTheirPlaces(@TempDir Path folder)
            throws IOException {
        Path values =
                Files.writeString(
                        folder.resolve("values.yaml"),
                        """
                        externalUrl: https://mon.example.org/tocsin/
                        extraVolumes: [{name: slack, secret: {secretName: slack}}]
                        extraVolumeMounts: [{name: slack, mountPath: /etc/slack}]
                        """);
        List<Object> objects =
                objects(new Helm(CHART).template().withName("x").withValuesFile(values).call());
        Container member = member(objects);
        assertThat(member.getArgs()).contains("--web.external-url=https://mon.example.org/tocsin/");
        assertThat(member.getStartupProbe().getHttpGet().getPath()).isEqualTo("/tocsin/-/healthy");
        assertThat(member.getReadinessProbe().getHttpGet().getPath()).isEqualTo("/tocsin/-/ready");
        Files.writeString(values, "{externalUrl: 'https://x.org/tocsin', routePrefix: /}");
        String stripped = new Helm(CHART).template().withName("x").withValuesFile(values).call();
        assertThat(member(objects(stripped)).getReadinessProbe().getHttpGet().getPath())
                .isEqualTo("/-/ready");
        assertThat(member.getVolumeMounts()).anyMatch(each -> each.getName().equals("slack"));
        assertThat(pods(objects).getSpec().getVolumes())
                .anyMatch(each -> each.getName().equals("slack"));
    }

    @Test
    void everyKeyOfTheMapOfRulesIsARuleFile() {
        List<Object> objects = objects(rendered());
        List<ConfigMap> maps = only(objects, ConfigMap.class);
        Path folder = mountOf(maps.getLast().getMetadata().getName(), objects);
        var problems = new Problems();
        List<String> globs =
                TocsinFile.read(
                                Path.of("/etc/tocsin/tocsin.yml"),
                                only(objects, Secret.class)
                                        .getFirst()
                                        .getStringData()
                                        .get("tocsin.yml"),
                                problems)
                        .ruleFiles();
        assertThat(problems.report()).isEmpty();
        assertThat(globs)
                .anyMatch(glob ->
                        folder.getFileSystem()
                                .getPathMatcher("glob:" + glob)
                                .matches(folder.resolve("added.yml")));
    }

    private static Path mountOf(String map, List<Object> objects) {
        String volume =
                pods(objects).getSpec().getVolumes().stream()
                        .filter(each -> each.getConfigMap() != null)
                        .filter(each -> each.getConfigMap().getName().equals(map))
                        .filter(each -> each.getConfigMap().getItems().isEmpty())
                        .map(Volume::getName)
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(map + " is not mounted whole"));
        return member(objects).getVolumeMounts().stream()
                .filter(each -> each.getName().equals(volume))
                .map(each -> Path.of(each.getMountPath()))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aRuleFileThatIsAddedRestartsNoPod(@TempDir Path folder) throws IOException {
        Path values =
                Files.writeString(folder.resolve("values.yaml"), "rules: {a.yml: {groups: []}}\n");
        String with =
                new Helm(CHART)
                        .template()
                        .withName("tocsin")
                        .withNamespace("default")
                        .withValuesFile(values)
                        .call();
        assertThat(pods(objects(with))).isEqualTo(pods(objects(rendered())));
    }

    @Test
    void theImageThatIsBuiltIsTheOneThatIsAskedFor() throws IOException {
        String tool = Files.readString(DEPLOY.resolveSibling("tools").resolve("image"));
        assertThat(tool).contains("tag=${1:-" + member(objects(rendered())).getImage() + "}\n");
    }

    @Test
    void theManifestIsTheChartAsItComes() throws IOException {
        String manifest = Files.readString(DEPLOY.resolve("kubernetes/tocsin.yaml"));
        assertThat(objects(manifest))
                .as("helm template tocsin deploy/helm/tocsin > deploy/kubernetes/tocsin.yaml")
                .isEqualTo(objects(rendered()));
    }
}
