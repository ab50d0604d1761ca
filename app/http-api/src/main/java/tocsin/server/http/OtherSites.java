package tocsin.server.http;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import tocsin.labels.Matcher;
import tocsin.problem.internal.Detector;
import tocsin.problem.internal.Problem;
import tocsin.problem.internal.ProblemKind;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;

/// Which other sites may use the APIs through a visitor's browser. Without `--web.cors.origin` all
/// may, and those that change something are reported. Thread-safe.
public final class OtherSites implements Detector {
    private static final Logger LOG = LoggerFactory.getLogger(OtherSites.class);
    private static final String ADVICE =
            "Set --web.cors.origin to the sites that need access, or to an empty value for none.";

    /// A client chooses its origin, so it must not fill the log or the list.
    private static final int MAX_REPORTED = 20;

    private static final Pattern REPORTABLE =
            Pattern.compile("[\\w+.-]{1,30}://[\\w.:\\[\\]-]{1,260}");

    private final List<Matcher> allowed;
    private final InstantSource clock;
    private final Map<String, Instant> lastWrites = new ConcurrentSkipListMap<>();

    /// @param allowed the values of the flag; none if it is not set
    public OtherSites(List<Matcher> allowed, InstantSource clock) {
        this.allowed = allowed;
        this.clock = clock;
    }

    /// Logs a warning if nothing keeps other sites out.
    public void warnIfOpen(WebSecurity security) {
        if (!areNamed() && !security.requiresAuthentication()) {
            LOG.warn(
                    "Any web page can read alerts and create silences through a visitor's browser."
                            + " {}",
                    ADVICE);
        }
    }

    boolean areNamed() {
        return !allowed.isEmpty();
    }

    boolean allow(String origin) {
        return !areNamed()
                || (!origin.isEmpty() && allowed.stream().anyMatch(each -> each.matches(origin)));
    }

    /// Reports a write, unless the user has named its site.
    void wrote(String origin) {
        String site = REPORTABLE.matcher(origin).matches() ? origin : "an unnamed site";
        if (!areNamed()
                && (lastWrites.size() < MAX_REPORTED || lastWrites.containsKey(site))
                && lastWrites.put(site, clock.instant()) == null) {
            LOG.atWarn()
                    .addKeyValue("origin", site)
                    .log(
                            "A page of another site has sent a change to alerts or silences. {}",
                            ADVICE);
        }
    }

    @Override
    public List<Problem> find(Instant now) {
        lastWrites.values().removeIf(now.minus(Problem.MAYBE_INTENDED)::isAfter);
        return lastWrites.keySet().stream()
                .map(site ->
                        Problem.quiet(
                                ProblemKind.CROSS_SITE_WRITE,
                                "A page of " + site + " has sent a change to alerts or silences",
                                ADVICE))
                .toList();
    }
}
