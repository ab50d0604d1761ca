package tocsin.server.api.tocsin;

import tocsin.config.web.Role;
import tocsin.oncall.internal.Heartbeat;
import tocsin.oncall.internal.Heartbeats;
import tocsin.oncall.internal.Rosters;
import tocsin.server.http.Caller;
import tocsin.server.http.RouteTokens;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Admits a heartbeat's token to its own ping, and a schedule's to its own export.
public record OnCallTokens(Heartbeats heartbeats, Rosters rosters) implements RouteTokens {
    private static final Pattern PING =
            Pattern.compile("(?:/api/tocsin/v1|/v2)/heartbeats/(.+)/ping");

    private static final Pattern EXPORT =
            Pattern.compile("/api/tocsin/v1/schedules/(.+)/calendar\\.ics");

    @Override
    public Optional<Caller> authenticate(
            String method, String path, Supplier<List<String>> presented) {
        Matcher ping = PING.matcher(path);
        if (ping.matches()) {
            return heartbeats
                    .get(ping.group(1))
                    .flatMap(Heartbeat::token)
                    .filter(token -> presented.get().stream().anyMatch(token::matches))
                    .map(_ -> new Caller("heartbeat", Role.SENDER));
        }
        Matcher export = EXPORT.matcher(path);
        if (export.matches() && (method.equals("GET") || method.equals("HEAD"))) {
            return rosters.get(export.group(1))
                    .flatMap(roster -> roster.schedule().exportToken())
                    .filter(token -> presented.get().stream().anyMatch(token::matches))
                    .map(_ -> new Caller("calendar", Role.VIEWER));
        }
        return Optional.empty();
    }
}
