package tocsin.server.api.tocsin;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tocsin.config.web.Role;
import tocsin.oncall.Heartbeat;
import tocsin.oncall.Heartbeats;
import tocsin.oncall.Rosters;
import tocsin.oncall.Token;
import tocsin.server.http.Caller;
import tocsin.server.http.RouteTokens;

/// Admits a heartbeat's token to its own ping, and a schedule's to its own export.
public record OnCallTokens(Heartbeats heartbeats, Rosters rosters) implements RouteTokens {
  private static final Pattern PING =
      Pattern.compile("(?:/api/tocsin/v1|/v2)/heartbeats/(.+)/(?:ping|fail)/?");

  private static final Pattern EXPORT =
      Pattern.compile("/api/tocsin/v1/schedules/(.+)/calendar\\.ics/?");

  @Override
  public Optional<Caller> authenticate(
      String method, String path, Supplier<List<String>> presented) {
    Caller caller =
        PING.matcher(path).matches()
            ? new Caller("heartbeat", Role.SENDER)
            : new Caller("calendar", Role.VIEWER);
    return tokenOf(method, path)
        .filter(token -> presented.get().stream().anyMatch(token::matches))
        .map(_ -> caller);
  }

  @Override
  public boolean refuses(String method, String path, Supplier<List<String>> presented) {
    Optional<Token> token = tokenOf(method, path);
    if (token.isEmpty()) {
      return false;
    }
    List<String> given = presented.get();
    // Nothing shows that a token is wrong while its file is unreadable, and refusing would
    // page.
    return !given.isEmpty()
        && token.get().isUsable()
        && given.stream().noneMatch(token.get()::matches);
  }

  private Optional<Token> tokenOf(String method, String path) {
    Matcher ping = PING.matcher(path);
    if (ping.matches()) {
      return heartbeats.get(ping.group(1)).flatMap(Heartbeat::token);
    }
    Matcher export = EXPORT.matcher(path);
    if (export.matches() && (method.equals("GET") || method.equals("HEAD"))) {
      return rosters.get(export.group(1)).flatMap(roster -> roster.schedule().exportToken());
    }
    return Optional.empty();
  }
}
