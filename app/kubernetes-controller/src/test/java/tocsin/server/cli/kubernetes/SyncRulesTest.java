package tocsin.server.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SyncRulesTest {
  private final List<String> requests = new CopyOnWriteArrayList<>();

  @TempDir Path directory;

  @Test
  void followsPagesAndDeletesOnlyItsOwnFiles() throws IOException {
    Files.writeString(directory.resolve("own.yml"), "");
    assertThat(sync(page("a", "up", "next"), page("b", "up", "")).status()).isZero();
    assertThat(requests.getLast())
        .contains("/namespaces/ops/prometheusrules?", "labelSelector=team%3Da", "continue=next");
    assertThat(CommandRun.of("check", "rules", file("a").toString()).out())
        .contains("1 rules found");

    sync(page("b", "up", ""));
    assertThat(directory.toFile().list()).containsOnly("own.yml", "ops_b.k8s.yml");
  }

  @Test
  void anUnchangedObjectCausesNoReload() throws IOException {
    sync(page("a", "up", ""));
    Files.setLastModifiedTime(file("a"), FileTime.fromMillis(0));
    sync(page("a", "up", ""));
    assertThat(Files.getLastModifiedTime(file("a")).toMillis()).isZero();
  }

  @Test
  void anInvalidObjectKeepsItsLastVersionAndBlocksNoOther() throws IOException {
    sync(page("a", "up == 0", ""));
    CommandRun run = sync(page("a", "sum(", "next"), page("b", "up", ""));
    assertThat(run.status()).isOne();
    assertThat(run.err()).contains("invalid PrometheusRule", "ops/a");
    assertThat(file("a")).content().contains("up == 0");
    assertThat(file("b")).exists();
  }

  @Test
  void anIncompleteListDeletesNothing() throws IOException {
    sync(page("a", "up", ""));
    assertThat(sync(page("b", "up", "next")).err()).contains("status 403");
    assertThat(sync("{}").err()).contains("not a Kubernetes list");
    assertThat(directory.toFile().list()).containsOnly("ops_a.k8s.yml");
  }

  @Test
  void theLongestNamesGetDistinctFiles() throws IOException {
    String prefix = "x".repeat(252);
    assertThat(sync(page(prefix + "a", "up", "next"), page(prefix + "b", "up", "")).status())
        .isZero();
    assertThat(directory.toFile().list()).hasSize(2);
  }

  @Test
  void whatTheOperatorDropsDoesNotInvalidateAnObject() throws IOException {
    String object =
        page("a", "up", "")
            .replace(
                "\"rules\"",
                "\"interval\": \"\", \"partial_response_strategy\": \"abort\"," + " \"rules\"")
            .replace("\"expr\"", "\"for\": \"\", \"expr\"");
    assertThat(sync(object).status()).isZero();
    assertThat(CommandRun.of("check", "rules", file("a").toString()).out())
        .contains("1 rules found");
  }

  private Path file(String name) {
    return directory.resolve("ops_" + name + ".k8s.yml");
  }

  private static String page(String name, String expression, String next) {
    return """
    {"metadata": {"continue": "%s"}, "items": [{"metadata": {"namespace": "ops", "name": "%s"},
     "spec": {"groups": [{"name": "g", "rules": [{"alert": "A", "expr": "%s"}]}]}}]}
    """
        .formatted(next, name, expression);
  }

  /// Runs the command against a server that returns these pages, and then 403.
  private CommandRun sync(String... pages) throws IOException {
    var remaining = new ConcurrentLinkedQueue<>(List.of(pages));
    HttpServer api = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    api.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestURI().toString());
          String page = remaining.poll();
          exchange.sendResponseHeaders(page == null ? 403 : 200, 0);
          exchange.getResponseBody().write(String.valueOf(page).getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    api.start();
    try {
      return CommandRun.of(
          "kubernetes",
          "sync-rules",
          "--kubernetes.url=http://127.0.0.1:" + api.getAddress().getPort(),
          "--namespace=ops",
          "--selector=team=a",
          directory.toString());
    } finally {
      api.stop(0);
    }
  }
}
