package tocsin.server.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpAccessTest {
    @ParameterizedTest
    @CsvSource({
        "*.example.org, tocsin.example.org, true",
        "Tocsin.example.org, tocsin.Example.org, true",
        "*.example.org, a.tocsin.example.org, false",
        "*.example.org, example.org, false",
        "other.example.org, tocsin.example.org, false",
    })
    void aStarStandsForOneLabel(String certified, String name, boolean fits) {
        assertThat(HttpAccess.isNamed(certified, name)).isEqualTo(fits);
    }
}
