package tocsin.gates;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

/// A reader of an `internal` package's documentation learns that it is not API.
class InternalPackagesTest {
    @Test
    void eachSaysThatItIsNotApi() {
        List<Path> descriptions =
                Sources.all().stream()
                        .filter(file -> !Sources.isTest(file))
                        .filter(file -> Sources.relative(file).contains("/internal/"))
                        .map(file -> file.resolveSibling("package-info.java"))
                        .distinct()
                        .toList();
        assertThat(descriptions)
                .isNotEmpty()
                .allSatisfy(file ->
                        assertThat(Sources.text(file).replace("\n///", ""))
                                .as(Sources.relative(file))
                                .contains("not API"));
    }
}
