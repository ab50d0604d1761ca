package tocsin.server;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// The runbooks that a member serves are those of the manual, and the shipped alerts link to them.
class RunbooksReferenceTest {
    private static final Path ROOT = Path.of(System.getProperty("tocsin.root"));

    @Test
    void theServedTextIsTheManuals() throws IOException {
        String manual = Files.readString(ROOT.resolve("docs/guides/monitoring.md"));
        String expected =
                manual.split("\n## Runbooks\n\n", -1)[1]
                        .replace("### ", "## ")
                        // A member does not serve the rest of the manual.
                        .replaceAll("\\[([^]]+)]\\(([^)]+)\\)", "$1 (`docs/guides/$2`)")
                        .replace("docs/guides/../", "docs/");
        Path served =
                ROOT.resolve("app/web-ui/src/main/resources/tocsin/server/ui/status/runbooks.md");
        if (Boolean.getBoolean("tocsin.update")) {
            Files.writeString(served, expected);
        }
        assertThat(served).as("regenerate it with -Dtocsin.update=true").hasContent(expected);
    }

    @Test
    @Tag("long")
    void everyLinkOfTheShippedAlertsLeadsToItsSection(@TempDir Path folder) throws Exception {
        String rules = Files.readString(ROOT.resolve("deploy/monitoring/alerts.yml"));
        try (var site = new Installation(folder)) {
            Endpoint member = site.tocsin("data");
            assertThat(member.get("/metrics"))
                    .contains("tocsin_runbooks_served{url=\"" + member.url() + "/runbooks\"} 1");
            String page = member.get("/runbooks");
            var links = Pattern.compile("(?s)- alert: (\\w+).*?tocsin_runbooks_served.*?#(\\w+)'");
            assertThat(links.matcher(rules).results())
                    .hasSize(rules.split("- alert: ", -1).length - 1)
                    .allSatisfy(link ->
                            assertThat(page)
                                    .contains(
                                            "id=\"" + link.group(2) + "\">" + link.group(1) + "<"));
        }
    }
}
