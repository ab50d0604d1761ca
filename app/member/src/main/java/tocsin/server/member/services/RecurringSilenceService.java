package tocsin.server.member.services;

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
import tocsin.loop.EventLoop;
import tocsin.pipeline.SilenceAutomation;
import tocsin.server.member.alerts.SilencesPart;
import tocsin.server.member.environment.LoopCalls;
import tocsin.silence.RecurringEntry;
import tocsin.silence.RecurringSilence;
import tocsin.silence.RecurringSilences;

/// The recurring silences of a scope. Their names are unique in the cluster, so a team's get its
/// name as a prefix: `nightly` becomes `shop.nightly`. The team can use either form.
public final class RecurringSilenceService {
  /// Without a dot, so that no team's prefix starts with another's.
  private static final Pattern PLAIN_TEAM = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_-]{0,62}");

  private final EventLoop loop;
  private final SilenceAutomation automation;

  /// Why a change was not made, with the HTTP status.
  public record Rejection(int status, String reason) {}

  RecurringSilenceService(SilencesPart part) {
    this.loop = part.loop();
    this.automation = part.automation();
  }

  public Instant now() {
    return loop.now();
  }

  public List<RecurringEntry> list(Optional<Scope> scope) throws InterruptedException {
    return LoopCalls.read(loop, automation.recurring()::all).stream()
        .filter(each -> scope.isEmpty() || isOwn(scope.get(), each))
        .toList();
  }

  /// Why a definition is invalid, if it is.
  public Optional<String> problem(Optional<Scope> scope, RecurringSilence silence) {
    if (scope.isEmpty()) {
      return problem(silence);
    }
    return ScopeMatchers.problem(scope.get(), silence.matchers())
        .or(() -> problem(confined(scope.get(), silence.name(), silence)));
  }

  private Optional<String> problem(RecurringSilence silence) {
    return silence
        .problem(automation.settings().policy(), now())
        .or(() ->
            silence.upcoming(now()).findFirst().isPresent()
                ? Optional.empty()
                : Optional.of("the time intervals match no time in the next four years"));
  }

  /// The name under which [#save] stores a definition.
  public String storedName(Optional<Scope> scope, RecurringSilence silence)
      throws InterruptedException {
    List<String> teams =
        scope.isEmpty() ? List.of() : ScopeMatchers.teams(scope.get(), silence.matchers());
    String name = silence.name();
    if (teams.isEmpty()) {
      return name;
    }
    boolean hasPrefix = teams.stream().anyMatch(team -> name.startsWith(prefix(team)));
    return find(scope, name, teams).orElse(hasPrefix ? name : prefix(teams.getFirst()) + name);
  }

  public Optional<Rejection> save(Optional<Scope> scope, RecurringSilence silence, boolean replace)
      throws InterruptedException {
    if (scope.isEmpty()) {
      return store(silence, replace);
    }
    Optional<String> problem = problem(scope, silence);
    if (problem.isPresent()) {
      return reject(400, problem.get());
    }
    String name = storedName(scope, silence);
    if (list(Optional.empty()).stream()
        .anyMatch(each -> each.definition().name().equals(name) && !isOwn(scope.get(), each))) {
      return reject(409, "the name " + Quoting.quote(name) + " is not available; choose another");
    }
    return store(confined(scope.get(), name, silence), replace);
  }

  private Optional<Rejection> store(RecurringSilence silence, boolean replace)
      throws InterruptedException {
    RecurringSilences recurring = automation.recurring();
    Optional<String> problem = problem(silence);
    if (problem.isEmpty()) {
      problem = LoopCalls.read(loop, () -> recurring.overTeamLimit(silence));
    }
    if (problem.isPresent()) {
      return reject(400, problem.get());
    }
    return rejection(silence.name(), LoopCalls.await(loop, () -> recurring.save(silence, replace)));
  }

  public Optional<Rejection> delete(Optional<Scope> scope, String name, String user)
      throws InterruptedException {
    Optional<String> stored =
        scope.isEmpty() ? Optional.of(name) : find(scope, name, scope.get().values());
    if (stored.isEmpty()) {
      return rejection(name, RecurringSilences.Result.NOT_FOUND);
    }
    return rejection(
        stored.get(),
        LoopCalls.await(loop, () -> automation.recurring().delete(stored.get(), user)));
  }

  private static Optional<Rejection> rejection(String name, RecurringSilences.Result result) {
    String subject = "the recurring silence " + Quoting.quote(name);
    return switch (result) {
      case DONE -> Optional.empty();
      case NOT_FOUND -> reject(404, subject + " does not exist");
      case EXISTS -> reject(409, subject + " already exists; replace it or choose another name");
      case READ_ONLY -> reject(409, subject + " is defined in tocsin.yml; change it there");
      case FULL ->
          reject(400, "at most " + RecurringSilences.LIMIT + " recurring silences can exist");
    };
  }

  private static Optional<Rejection> reject(int status, String reason) {
    return Optional.of(new Rejection(status, reason));
  }

  /// The stored name of a visible recurring silence, given its full or short name.
  private Optional<String> find(Optional<Scope> scope, String name, List<String> teams)
      throws InterruptedException {
    Set<String> visible =
        list(scope).stream().map(each -> each.definition().name()).collect(Collectors.toSet());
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
