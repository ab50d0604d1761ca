package tocsin.config.settings;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import tocsin.oncall.Step;
import tocsin.oncall.TeamPolicy;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.outbox.DeliveryPolicy.Digest;
import tocsin.outbox.DeliveryPolicy.Escalation;
import tocsin.outbox.DeliveryPolicy.Fallback;
import tocsin.outbox.DeliveryPolicy.Rate;
import tocsin.yaml.Fields;

/// Reads `outbox`, the delivery policies of receivers. Unset keys come from `defaults`.
public final class OutboxReader {
  private static final Duration MAX_DEADLINE = Duration.ofDays(7);
  private static final Duration MAX_HOLD = Duration.ofHours(1);
  private static final Duration DIGEST_AFTER = Duration.ofMinutes(1);

  private static final Duration FALLBACK_AFTER = Duration.ofMinutes(10);

  private final Fields outbox;
  private final OnCallReader onCall;

  private OutboxReader(Fields outbox, OnCallReader onCall) {
    this.onCall = onCall;
    this.outbox = outbox;
  }

  /// The policies.
  ///
  /// @param names validates their receiver names against the defined ones
  record Read(DeliveryPolicies terms, Consumer<Set<String>> names) {
    static final Read DEFAULTS = new Read(DeliveryPolicies.DEFAULT, _ -> {});
  }

  static Read read(Fields top, OnCallReader onCall) {
    return top.fields("outbox")
        .map(fields -> new OutboxReader(fields, onCall).read())
        .orElse(Read.DEFAULTS);
  }

  private Read read() {
    outbox.renamed("standard", "defaults");
    DeliveryPolicy defaults =
        outbox
            .fields("defaults")
            .map(fields -> terms(fields, DeliveryPolicy.DEFAULT, onCall::defaultSteps))
            .orElse(DeliveryPolicy.DEFAULT);
    Map<String, DeliveryPolicy> byReceiver = new LinkedHashMap<>();
    Optional<Fields> receivers = outbox.fields("receivers");
    receivers.ifPresent(all ->
        all.keys()
            .forEach(name ->
                all.fields(name)
                    .ifPresent(fields ->
                        byReceiver.put(
                            name, terms(fields, defaults, policy -> onCall.steps(name, policy))))));
    outbox.done("outbox");
    return new Read(
        new DeliveryPolicies(defaults, byReceiver),
        names -> {
          receivers.ifPresent(all -> check(all, byReceiver, names));
          undefined(defaults, names).forEach(problem -> outbox.problem("defaults", problem));
        });
  }

  private static void check(
      Fields receivers, Map<String, DeliveryPolicy> byReceiver, Set<String> names) {
    byReceiver.forEach((name, terms) -> {
      if (!names.contains(name)) {
        receivers.problem(name, "undefined receiver \"" + name + "\" used in outbox");
      }
      undefined(terms, names).forEach(problem -> receivers.problem(name, problem));
      receivers.fields(name).ifPresent(policy -> checkFallback(name, terms.fallback(), policy));
    });
  }

  private static void checkFallback(String name, Optional<Fallback> fallback, Fields policy) {
    if (fallback.filter(to -> to.receiver().equals(name)).isPresent()) {
      policy.withoutEffect("a receiver cannot be its own fallback", "fallback");
    }
  }

  private static List<String> undefined(DeliveryPolicy terms, Set<String> names) {
    var problems = new ArrayList<String>();
    terms
        .fallback()
        .map(Fallback::receiver)
        .filter(name -> !names.contains(name))
        .ifPresent(name -> problems.add(undefined(name, "as fallback")));
    terms.escalations().stream()
        .map(Escalation::receiver)
        .filter(name -> !names.contains(name))
        .forEach(name -> problems.add(undefined(name, "in escalations")));
    return problems;
  }

  private static String undefined(String receiver, String where) {
    return "undefined receiver \"" + receiver + "\" used " + where;
  }

  private static DeliveryPolicy terms(
      Fields fields, DeliveryPolicy otherwise, Function<Fields, List<Step>> steps) {
    Optional<Rate> rate = fields.fields("rate").flatMap(OutboxReader::rate);
    long atOnce = fields.integer("concurrency").orElse((long) otherwise.atOnce());
    if (atOnce < 1 || atOnce > 10_000) {
      fields.problem("concurrency", "expected 1 to 10000, found " + atOnce);
      atOnce = otherwise.atOnce();
    }
    Duration deadline = fields.duration("deadline").orElse(otherwise.deadline());
    if (!deadline.isPositive() || deadline.compareTo(MAX_DEADLINE) > 0) {
      fields.problem("deadline", "must be greater than zero and at most 7d");
      deadline = otherwise.deadline();
    }
    Digest digest = fields.fields("digest").map(OutboxReader::digest).orElse(otherwise.digest());
    Optional<Fallback> fallback =
        fields.fields("fallback").map(OutboxReader::fallback).or(otherwise::fallback);
    List<Escalation> escalations =
        fields.has("escalations") ? toReceivers(steps.apply(fields)) : otherwise.escalations();
    Duration hold = hold(fields, otherwise);
    fields.done("outbox");
    return new DeliveryPolicy(
        rate.or(otherwise::rate), (int) atOnce, deadline, digest, fallback, escalations, hold);
  }

  private static Duration hold(Fields fields, DeliveryPolicy otherwise) {
    Duration hold = fields.duration("minority_hold").orElse(otherwise.minorityHold());
    if (hold.compareTo(MAX_HOLD) > 0) {
      fields.problem("minority_hold", "expected at most 1h: it delays pages");
      return otherwise.minorityHold();
    }
    return hold;
  }

  private static Optional<Rate> rate(Fields fields) {
    Optional<Double> perSecond =
        fields.parsed(
            "per_second",
            text -> {
              try {
                return Double.parseDouble(text);
              } catch (NumberFormatException e) {
                throw new IllegalArgumentException("expected a number, found \"" + text + "\"", e);
              }
            });
    long burst = fields.integer("burst").orElse(1L);
    if (!fields.has("per_second")) {
      fields.problem("per_second", "per_second is missing in rate");
    }
    fields.done("rate");
    try {
      return perSecond.map(
          found -> new Rate(found, Math.clamp(burst, Integer.MIN_VALUE, 1_000_000)));
    } catch (IllegalArgumentException e) {
      fields.problems().add(fields.node(), String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  private static Digest digest(Fields fields) {
    long above = fields.integer("above").orElse(0L);
    if (above < 0 || above > 1_000_000) {
      fields.problem("above", "expected 0 (never) to 1000000, found " + above);
      above = 0;
    }
    var digest = new Digest((int) above, fields.duration("after").orElse(DIGEST_AFTER));
    if (above == 0) {
      fields.withoutEffect("digests are off unless this section sets above", "after");
    }
    fields.done("digest");
    return digest;
  }

  private static List<Escalation> toReceivers(List<Step> steps) {
    var fixed = new ArrayList<Escalation>();
    for (Step step : steps) {
      if (step.target() instanceof Step.ToReceiver(var name)) {
        fixed.add(new Escalation(name, step.after()));
      }
    }
    return fixed;
  }

  /// Reads the `outbox` of a team, which can set less and name only the receivers of its file.
  ///
  /// @param names those receivers, without the prefix
  public static Map<String, TeamPolicy> readTeam(
      Fields top, OnCallReader onCall, String prefix, Set<String> names) {
    var policies = new LinkedHashMap<String, TeamPolicy>();
    Optional<Fields> outbox = top.fields("outbox");
    outbox
        .flatMap(section -> section.fields("receivers"))
        .ifPresent(all -> {
          for (String name : all.keys()) {
            if (!names.contains(name)) {
              all.problem(name, undefined(name, "in outbox"));
            }
            all.fields(name)
                .ifPresent(fields ->
                    policies.put(prefix + name, teamPolicy(name, fields, onCall, prefix, names)));
          }
        });
    outbox.ifPresent(section -> section.done("a team's outbox"));
    return policies;
  }

  private static TeamPolicy teamPolicy(
      String name, Fields fields, OnCallReader onCall, String prefix, Set<String> names) {
    Optional<Fallback> fallback = fields.fields("fallback").map(OutboxReader::fallback);
    fallback
        .filter(to -> !names.contains(to.receiver()))
        .ifPresent(to -> fields.problem("fallback", undefined(to.receiver(), "as fallback")));
    checkFallback(name, fallback, fields);
    Optional<List<Escalation>> escalations =
        fields.has("escalations")
            ? Optional.of(toReceivers(onCall.steps(name, fields)))
            : Optional.empty();
    escalations.orElse(List.of()).stream()
        .map(step -> step.receiver().substring(prefix.length()))
        .filter(receiver -> !names.contains(receiver))
        .forEach(receiver -> fields.problem("escalations", undefined(receiver, "in escalations")));
    var policy =
        new TeamPolicy(
            fields.fields("rate").flatMap(OutboxReader::rate),
            fallback.map(to -> new Fallback(prefix + to.receiver(), to.after())),
            escalations);
    fields.done("a team's outbox");
    return policy;
  }

  private static Fallback fallback(Fields fields) {
    String receiver = fields.text("receiver", "");
    if (receiver.isEmpty()) {
      fields.problem("receiver", "receiver is missing in fallback");
    }
    var fallback = new Fallback(receiver, fields.duration("after").orElse(FALLBACK_AFTER));
    fields.done("fallback");
    return fallback;
  }
}
