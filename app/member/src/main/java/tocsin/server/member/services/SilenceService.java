package tocsin.server.member.services;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.server.member.Member;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.environment.Outputs;
import tocsin.silence.Silence;
import tocsin.silence.SilenceAnswer;
import tocsin.silence.SilenceRequest;
import tocsin.silence.SilenceSettings;
import tocsin.silence.Silences;

/// The silences of a scope. A silence that is wider than the scope is visible while it mutes one of
/// the scope's alerts, and cannot be changed.
public final class SilenceService {
  private final Member member;
  private final PipelinePart part;
  private final AlertService alerts;

  SilenceService(Member member, AlertService alerts) {
    this.member = member;
    this.part = member.pipeline();
    this.alerts = alerts;
  }

  public Instant now() {
    return part.loop().now();
  }

  /// The policy and the notices, which are the same for all teams.
  public SilenceSettings settings() {
    return member.silences().automation().settings();
  }

  /// The silences, expired ones included.
  public List<SilenceView> list(Optional<Scope> scope) throws InterruptedException {
    Set<String> muting =
        scope.isEmpty() ? Set.of() : alerts.visibleTo(scope.get()).mutingSilences();
    Instant now = now();
    return part.read(pipeline -> pipeline.silences().all()).stream()
        .filter(each -> isOwn(scope, each.matchers()) || muting.contains(each.id()))
        .map(each -> SilenceView.of(each, now))
        .toList();
  }

  public Optional<SilenceView> get(Optional<Scope> scope, String id) throws InterruptedException {
    Instant now = now();
    Optional<Silence> found = part.read(pipeline -> pipeline.silences().get(id));
    boolean isVisible =
        found.isPresent()
            && (isOwn(scope, found.get().matchers())
                || alerts.visibleTo(scope.orElseThrow()).mutingSilences().contains(id));
    return isVisible ? Optional.of(SilenceView.of(found.get(), now)) : Optional.empty();
  }

  /// Creates or updates a silence, with the matcher of the scope added.
  ///
  /// @param user the authenticated user, or empty
  public SilenceAnswer put(Optional<Scope> scope, SilenceRequest request, String user)
      throws InterruptedException {
    if (scope.isEmpty()) {
      return store(request, user);
    }
    if (request.id().isPresent() && !isChangeable(scope, request.id().get())) {
      return new SilenceAnswer.Unknown();
    }
    Optional<String> problem = ScopeMatchers.problem(scope.get(), request.matchers());
    if (problem.isPresent()) {
      return new SilenceAnswer.Invalid("invalid silence: " + problem.get());
    }
    return store(
        new SilenceRequest(
            request.id(),
            scope.get().confine(request.matchers()),
            request.startsAt(),
            request.endsAt(),
            request.createdBy(),
            request.comment(),
            request.annotations()),
        user);
  }

  private SilenceAnswer store(SilenceRequest request, String user) throws InterruptedException {
    Outputs outputs = member.environment().outputs();
    return part.write(pipeline -> {
      Silences silences = pipeline.silences();
      Optional<Silence> before = request.id().flatMap(silences::get);
      return silences
          .put(request, user)
          .thenApply(answer -> {
            if (answer instanceof SilenceAnswer.Stored(String id)) {
              // An edit either updates the silence, or expires it and creates another.
              outputs.silenceChanged(before, request.id().flatMap(silences::get));
              if (!request.id().equals(Optional.of(id))) {
                outputs.silenceChanged(Optional.empty(), silences.get(id));
              }
            }
            return answer;
          });
    });
  }

  /// Expires a silence unless it has ended, and returns whether it exists.
  ///
  /// @param user the authenticated user, or empty
  public boolean expire(Optional<Scope> scope, String id, String user) throws InterruptedException {
    if (scope.isPresent() && !isChangeable(scope, id)) {
      return false;
    }
    return part.write(pipeline -> {
      Silences silences = pipeline.silences();
      Optional<Silence> before = silences.get(id);
      return silences
          .expire(id, user)
          .thenApply(known -> {
            member.environment().outputs().silenceChanged(before, silences.get(id));
            return known;
          });
    });
  }

  /// False if the silence is not visible; refuses the request if it is read-only. The matchers of
  /// an ID never change, so the result stays valid.
  private boolean isChangeable(Optional<Scope> scope, String id) throws InterruptedException {
    Optional<SilenceView> found = get(scope, id);
    if (found.isPresent() && !isOwn(scope, found.get().matchers())) {
      throw new OutsideScopeException("this silence also applies outside that scope");
    }
    return found.isPresent();
  }

  private static boolean isOwn(Optional<Scope> scope, List<Matcher> matchers) {
    return scope.isEmpty() || ScopeMatchers.areOwn(scope.get(), matchers);
  }
}
