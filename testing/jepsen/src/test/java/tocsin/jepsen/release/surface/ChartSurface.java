package tocsin.jepsen.release.surface;

import com.marcnuri.helm.Helm;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// The Helm values that reach the rendered manifests.
final class ChartSurface {
    private static final Pattern MARKED = Pattern.compile("(?m)^ *(\\w+):.*?(77\\d{3})");

    private ChartSurface() {}

    /// Renders the chart with a file that gives each value a distinct five-digit marker.
    static Listing observe(Build build, Path values) throws IOException {
        String manifests =
                new Helm(build.root().resolve("deploy/helm/tocsin"))
                        .template()
                        .withName("x")
                        .withValuesFile(values)
                        .call();
        var listing = new Listing();
        String parent = "";
        for (String line : Files.readAllLines(values)) {
            if (!line.startsWith(" ")) {
                parent = line.endsWith(":") ? line.replace(':', '.') : "";
            }
            var value = MARKED.matcher(line);
            if (value.find() && manifests.contains(value.group(2))) {
                listing.add("values.yaml", parent + value.group(1));
            }
        }
        return listing;
    }
}
