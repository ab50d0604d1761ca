package tocsin.server.api.scopes;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.Quoting;
import tocsin.labels.Scope;
import tocsin.server.api.silences.SilenceService;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.ScopeMatchers;
import tocsin.silence.RecurringEntry;
import tocsin.silence.RecurringSilence;
import tocsin.silence.SilenceSettings;

/// Confines recurring silences. Their names are unique in the cluster, so a team's get its name as
/// a prefix: `nightly` becomes `shop.nightly`. The team can use either form.
public record ScopedSilences(SilenceService all) implements SilenceService {
  /// Without a dot, so that no team's prefix starts with another's.
  private static final Pattern PLAIN_TEAM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");

  @Override
  public Instant now() {
    return all.now();
  }

  @Override
  public SilenceSettings settings() {
    return all.settings();
  }

  @Override
  public List<RecurringEntry> list() throws InterruptedException {
    List<RecurringEntry> entries = all.list();
    return RequestScope.current()
        .map(scope -> entries.stream().filter(each -> isOwn(scope, each)).toList())
        .orElse(entries);
  }

  @Override
  public Optional<String> problem(RecurringSilence silence) {
    return RequestScope.current()
        .map(scope ->
            ScopeMatchers.problem(scope, silence.matchers())
                .or(() -> all.problem(confined(scope, silence.name(), silence))))
        .orElseGet(() -> all.problem(silence));
  }

  @Override
  public String storedName(RecurringSilence silence) throws InterruptedException {
    Scope scope = RequestScope.current().orElse(null);
    List<String> teams = scope == null ? List.of() : ScopeMatchers.teams(scope, silence.matchers());
    String name = silence.name();
    if (teams.isEmpty()) {
      return name;
    }
    return find(name, teams)
        .orElseGet(() ->
            teams.stream().anyMatch(team -> name.startsWith(prefix(team)))
                ? name
                : prefix(teams.getFirst()) + name);
  }

  @Override
  public Optional<Rejection> save(RecurringSilence silence, boolean replace)
      throws InterruptedException {
    Scope scope = RequestScope.current().orElse(null);
    if (scope == null) {
      return all.save(silence, replace);
    }
    Optional<String> problem = problem(silence);
    if (problem.isPresent()) {
      return Optional.of(new Rejection(400, problem.get()));
    }
    String name = storedName(silence);
    if (all.list().stream()
        .anyMatch(each -> each.definition().name().equals(name) && !isOwn(scope, each))) {
      return Optional.of(
          new Rejection(
              409, "the name " + Quoting.quote(name) + " is not available; choose another"));
    }
    return all.save(confined(scope, name, silence), replace);
  }

  @Override
  public Optional<Rejection> delete(String name, String user) throws InterruptedException {
    Scope scope = RequestScope.current().orElse(null);
    Optional<String> stored = scope == null ? Optional.of(name) : find(name, scope.values());
    return stored.isPresent()
        ? all.delete(stored.get(), user)
        : Optional.of(
            new Rejection(404, "the recurring silence " + Quoting.quote(name) + " does not exist"));
  }

  /// The stored name of a visible recurring silence, given its full or short name.
  private Optional<String> find(String name, List<String> teams) throws InterruptedException {
    Set<String> visible =
        list().stream().map(each -> each.definition().name()).collect(Collectors.toSet());
    return Stream.concat(Stream.of(name), teams.stream().map(team -> prefix(team) + name))
        .filter(visible::contains)
        .findFirst();
  }

  private static String prefix(String team) {
    return (PLAIN_TEAM.matcher(team).matches()
            ? team
            : Hashing.sha256().hashString(team, StandardCharsets.UTF_8).toString().substring(0, 16))
        + ".";
  }

  private static boolean isOwn(Scope scope, RecurringEntry entry) {
    return ScopeMatchers.areOwn(scope, entry.definition().matchers());
  }

  private static RecurringSilence confined(Scope scope, String name, RecurringSilence silence) {
    return new RecurringSilence(
        name,
        scope.confine(silence.matchers()),
        silence.schedule(),
        silence.createdBy(),
        silence.comment());
  }
}
