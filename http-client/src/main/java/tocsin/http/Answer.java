package tocsin.http;

import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/// What came back.
///
/// @param whole the body, as far as it came
/// @param retryAfter how long the other side wants to be left alone; zero when it does not say
/// @param broken why the body is not all there
public record Answer(
        int status,
        String contentType,
        String whole,
        Duration retryAfter,
        Optional<IOException> broken) {
    private static final int BEGINNING = 16 * 1024;

    /// Whether the status is one of success.
    public boolean isSuccess() {
        return status / 100 == 2;
    }

    /// The beginning of the body, for people.
    public String body() {
        return whole.substring(0, Math.min(BEGINNING, whole.length()));
    }

    /// The body, for those who must understand it.
    ///
    /// @throws IOException when it is not all there
    public String text() throws IOException {
        if (broken.isPresent()) {
            throw broken.get();
        }
        return whole;
    }
}
