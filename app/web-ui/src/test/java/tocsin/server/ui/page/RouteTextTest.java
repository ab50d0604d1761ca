package tocsin.server.ui.page;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RouteTextTest {
  @Test
  void aRouteIsThePathOfItsMatchers() {
    assertThat(RouteText.route("{}")).isEqualTo("(default)");
    assertThat(RouteText.route("{}/{a=\"1\",b!=\"2\"}/3/{}/0/{c=~\"x\"}/12"))
        .isEqualTo("a=\"1\",b!=\"2\" › (all alerts) › c=~\"x\"");
  }

  @Test
  void aGroupIsItsLabelsAndItsRoute() {
    assertThat(RouteText.group("{}:{}")).isEqualTo("all alerts on route (default)");
    assertThat(RouteText.group("{}/{a=\"1\"}:{b=\"2\", c=\"3\"}"))
        .isEqualTo("b=\"2\", c=\"3\" on route a=\"1\"");
  }

  @Test
  void bracesAndQuotesInValuesStayText() {
    assertThat(RouteText.group("{}/{a=~\"x{2}/\\\"}\"}:{b=\"}:{\\\\\"}"))
        .isEqualTo("b=\"}:{\\\\\" on route a=~\"x{2}/\\\"}\"");
  }

  @Test
  void aKeyThatIsCutOffOrUnknownIsShownAsItIs() {
    for (String key : new String[] {"", "test", "{}/{a=\"1\"}:{b=\"}", "{}/{a=\"1\"}/{b=\"2\"}…"}) {
      assertThat(RouteText.group(key)).isEqualTo(key);
    }
  }
}
