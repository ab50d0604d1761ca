package tocsin.server.http;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Matcher;
import tocsin.problem.Detector;
import tocsin.problem.Problem;
import tocsin.problem.ProblemKind;

/// Which other sites may use the APIs through a visitor's browser: only those that
/// `--web.cors.origin` names. Refusals are reported, since one may be a dashboard. Thread-safe.
public final class OtherSites implements Detector {
  private static final Logger LOG = LoggerFactory.getLogger(OtherSites.class);
  private static final String ADVICE = "If it is a dashboard, add it to --web.cors.origin.";

  /// A client chooses its origin, so it must not fill the log or the list.
  private static final int MAX_REPORTED = 20;

  private static final Pattern REPORTABLE =
      Pattern.compile("[\\w+.-]{1,30}://[\\w.:\\[\\]-]{1,260}");

  private static final Pattern REPORTABLE_NAME = Pattern.compile("[\\w.:\\[\\]-]{1,260}");

  private final List<Matcher> allowed;
  private final OwnNames ownNames;
  private final InstantSource clock;
  private final Map<String, Instant> lastWrites = new ConcurrentSkipListMap<>();
  private final Set<String> logged = ConcurrentHashMap.newKeySet();

  /// @param allowed the values of the flag; none if it is not set
  public OtherSites(List<Matcher> allowed, OwnNames ownNames, InstantSource clock) {
    this.ownNames = ownNames;
    this.allowed = allowed;
    this.clock = clock;
  }

  OwnNames ownNames() {
    return ownNames;
  }

  boolean allow(String origin) {
    return !origin.isEmpty() && allowed.stream().anyMatch(each -> each.matches(origin));
  }

  /// Logs the first response that a site's pages may not read.
  void hidFrom(String origin) {
    if (isFirst("read " + name(origin))) {
      LOG.atWarn()
          .addKeyValue("origin", name(origin))
          .log("A page of another site may not use the API. {}", ADVICE);
    }
  }

  /// Notes a refused change, or the refused preflight of one. Once the flag is set, the user has
  /// chosen, and it is no problem.
  void triedToWrite(String origin) {
    String site = name(origin);
    if (allowed.isEmpty() && (lastWrites.size() < MAX_REPORTED || lastWrites.containsKey(site))) {
      lastWrites.put(site, clock.instant());
    }
  }

  /// Logs the first refusal of a host name.
  ///
  /// @param isFromProxy whether a proxy has put this name in place of the browser's own
  /// @return the text of the refusal, which needs no escaping in JSON
  String refusedName(String authority, boolean isFromProxy) {
    String name = REPORTABLE_NAME.matcher(authority).matches() ? authority : "this name";
    String advice =
        isFromProxy
            ? "Make the proxy pass the browser's Host header on, or set up a login."
            : "If it is this server's address, set --web.external-url to it. Add further"
                + " addresses to --web.cors.origin, or set up a login.";
    if (isFirst("name " + name)) {
      LOG.atWarn()
          .addKeyValue("host", name)
          .log("A browser was refused because it used an unknown name. {}", advice);
    }
    return "without a login, browsers are not served under %s. %s".formatted(name, advice);
  }

  private boolean isFirst(String event) {
    return logged.size() < 3 * MAX_REPORTED && logged.add(event);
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
            + (isApiCall ? " " + ADVICE : "");
    if (isFirst("write " + site)) {
      LOG.atWarn()
          .addKeyValue("origin", site)
          .log("A change was refused because it came from another origin. {}", advice);
    }
    return "cross-site requests are not allowed: this one came from %s. %s".formatted(site, advice);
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
                "A page of " + site + " tried to change alerts or silences, and was refused",
                ADVICE))
        .toList();
  }
}
