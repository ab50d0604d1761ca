package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import tocsin.labels.Labels;

import java.time.Duration;
import java.util.List;

class StorageOutageTest {
    private static final Labels NODE = Labels.of("instance", "a");
    private static final String RULES =
            "groups: [{name: g, rules: [{record: copy, expr: load}, {alert: High, expr: load}]}]";

    private final World world = new World();

    StorageOutageTest() {
        world.shared = true;
        world.result("load", NODE, 1);
        world.run(RULES);
        pass(60);
    }

    private void pass(int seconds) {
        world.loop.advance(Duration.ofSeconds(seconds));
    }

    private List<Long> recorded() {
        return world.written.stream()
                .filter(sample -> sample.labels().get(Labels.METRIC_NAME).equals("copy"))
                .map(SampleSink.Sample::timestampMillis)
                .toList();
    }

    @Test
    void theEvaluationsOfAnOutageRunAfterwardsInOrder() {
        world.storageIsDown = true;
        pass(600);
        assertThat(world.groups().getFirst().rules())
                .allMatch(rule -> rule.lastError().equals("503"));
        assertThat(world.alerts.getLast().endsAt()).isAfter(world.loop.now().plusSeconds(60));
        world.storageIsDown = false;
        pass(60);
        assertThat(recorded()).hasSize(24).isSorted().doesNotHaveDuplicates();
        assertThat(world.alerts).noneMatch(alert -> alert.isResolved(alert.updatedAt()));
    }

    @Test
    void anOutageThatEndsDuringAnEvaluationLosesNoPoint() {
        world.failingQueries = 1;
        pass(60);
        assertThat(recorded()).hasSize(4).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void anErrorInTheQueryIsNotRepeated() {
        world.failures.put("load", "many-to-many matching");
        pass(600);
        world.failures.clear();
        pass(60);
        assertThat(recorded()).hasSize(4);
    }
}
