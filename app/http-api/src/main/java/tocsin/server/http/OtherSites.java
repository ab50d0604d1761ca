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
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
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
    private final Set<String> loggedRefusals = ConcurrentHashMap.newKeySet();

    /// @param allowed the values of the flag; none if it is not set
    public OtherSites(List<Matcher> allowed, InstantSource clock) {
        this.allowed = allowed;
        this.clock = clock;
    }

    /// Logs a warning if nothing keeps other sites out.
    public void warnIfOpen(WebSecurity security) {
        if (!areNamed() && !security.requiresAuthentication()) {
            LOG.atWarn()
                    .addKeyValue("manual", "/manual/guides/security.html#cross-site-requests")
                    .log(
                            "Any web page can read alerts and create silences through a visitor's"
                                    + " browser. {}",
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
        String site = name(origin);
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

    /// Logs the first refused write of a site.
    ///
    /// @param isApiCall whether `--web.cors.origin` could allow the request
    /// @return the text of the refusal, which needs no escaping in JSON
    String refused(String origin, boolean isApiCall) {
        String site = name(origin);
        String advice =
                "If that is this server's address behind a proxy, set --web.external-url to it, or"
                        + " make the proxy pass the Host header on."
                        + (isApiCall ? " If it is a dashboard, add it to --web.cors.origin." : "");
        if (loggedRefusals.size() < MAX_REPORTED && loggedRefusals.add(site)) {
            LOG.atWarn()
                    .addKeyValue("origin", site)
                    .log("A change was refused because it came from another origin. {}", advice);
        }
        return "cross-site requests are not allowed: this one came from %s. %s"
                .formatted(site, advice);
    }

    private static String name(String origin) {
        return REPORTABLE.matcher(origin).matches() ? origin : "an unnamed site";
    }

    @Override
    public List<Problem> find(Instant now) {
        lastWrites.values().removeIf(now.minus(Problem.RECENT)::isAfter);
        return lastWrites.keySet().stream()
                .map(site ->
                        Problem.quiet(
                                ProblemKind.CROSS_SITE_WRITE,
                                "A page of " + site + " has sent a change to alerts or silences",
                                ADVICE))
                .toList();
    }
}
