package tocsin.config.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.rules.RuleGroupSpec;
import tocsin.yaml.Problems;

/// The `shadow_rules` section.
class ShadowRulesReaderTest {
  private static final String SERVERS = "servers: [{urls: ['http://prometheus:9090']}]";

  private final Problems problems = new Problems();

  private ShadowRules read(String section) {
    return Settings.read(Path.of("tocsin.yml"), "shadow_rules: {" + section + "}", problems)
        .shadowRules()
        .orElseThrow();
  }

  private static RuleGroupSpec group(String file, String name) {
    return new RuleGroupSpec(file, name, Optional.empty(), Optional.empty(), 0, List.of());
  }

  @Test
  void everyGroupIsInShadowModeByDefault() {
    assertThat(read(SERVERS).isShadow(group("/etc/a.yml", "any"))).isTrue();
    assertThat(problems.report()).isEmpty();
  }

  @Test
  void onlySelectedGroupsThatAreNotLiveAreInShadowMode() {
    ShadowRules rules = read(SERVERS + ", groups: [{file: '*/moved/*'}], live: [{group: 'disk*'}]");
    assertThat(rules.isShadow(group("/etc/moved/a.yml", "network"))).isTrue();
    assertThat(rules.isShadow(group("/etc/moved/a.yml", "disks"))).isFalse();
    assertThat(rules.isShadow(group("/etc/own.yml", "network"))).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '|',
      value = {
        "live: [] # expected the Prometheus or vmalert servers",
        "servers: [{timeout: 1s}] # expected a list of addresses",
        "servers: [{urls: ['http://p/api/v1/rules']}] # without /api/v1/",
        SERVERS + ", live: [{}] # \"file\", \"group\" or both",
        SERVERS + ", live: [disks] # live",
        SERVERS + ", interval: 0s # must be greater than zero",
        SERVERS + ", lives: [] # did you mean \"live\"",
      })
  void refuses(String section, String message) {
    read(section);
    assertThat(problems.report()).contains(message);
  }
}
