package tocsin.config.settings;

import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.config.RoutingFragment;
import tocsin.config.TimeIntervalReader;
import tocsin.http.HttpConfigReader;
import tocsin.http.HttpSettings;
import tocsin.http.Secret;
import tocsin.labels.LabelNames;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Quoting;
import tocsin.labels.Scope;
import tocsin.oncall.Addresses;
import tocsin.oncall.Heartbeat;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.Person;
import tocsin.oncall.Rotation;
import tocsin.oncall.Schedule;
import tocsin.oncall.ScheduleNotices;
import tocsin.oncall.Step;
import tocsin.oncall.StepFilter;
import tocsin.oncall.TeamPolicy;
import tocsin.timeinterval.TimeInterval;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// Reads `on_call` and the escalation steps of one file: `tocsin.yml`, or the routes of a team.
public final class OnCallReader {
  private static final Pattern NAME = Pattern.compile("[\\p{L}\\p{N}][\\p{L}\\p{N} _.@'-]*");
  private static final int MAX_NAME = 100;

  /// As in Opsgenie, so that its senders can keep their URLs.
  private static final int MAX_HEARTBEAT_NAME = 200;

  private static final int MAX_STEPS = 10;
  private static final int MAX_ROTATIONS = 100;
  private static final int MAX_ENTRIES = 10_000;

  private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);
  private static final Duration MAX_INTERVAL = Duration.ofDays(366);

  private final String prefix;
  private final Optional<Scope> scope;
  private final HttpConfigReader http;

  private final List<Use> receivers = new ArrayList<>();
  private final List<Use> intervals = new ArrayList<>();
  private final Map<String, List<Step>> steps = new HashMap<>();
  private Optional<List<Step>> defaultSteps = Optional.empty();
  private Map<String, Person> people = Map.of();
  private Map<String, Schedule> schedules = Map.of();
  private Map<String, Heartbeat> heartbeats = Map.of();
  private Set<String> scheduleNames = Set.of();

  /// A field that names a receiver or a time interval.
  private record Use(Fields fields, String key, String name) {}

  private OnCallReader(String prefix, Optional<Scope> scope, Path folder) {
    this.http = new HttpConfigReader(folder);
    this.prefix = prefix;
    this.scope = scope;
  }

  /// Reads the section of the server.
  static OnCallReader ofServer(Fields top, Path folder) {
    return new OnCallReader("", Optional.empty(), folder).read(top);
  }

  /// Reads the section of a team, whose names get a prefix. It cannot name files.
  public static OnCallReader ofTeam(Fields top, RoutingFragment.Source source) {
    return new OnCallReader(source.prefix(), source.scope(), Path.of("")).read(top);
  }

  private OnCallReader read(Fields top) {
    top.fields("on_call")
        .ifPresent(section -> {
          people = Map.copyOf(named(section, "people", "", MAX_NAME, this::person));
          section.fields("people").ifPresent(this::checkNames);
          schedules = named(section, "schedules", prefix, MAX_NAME, this::schedule);
          scheduleNames = section.fields("schedules").map(Fields::keys).orElse(Set.of());
          heartbeats = named(section, "heartbeats", prefix, MAX_HEARTBEAT_NAME, this::heartbeat);
          section.done("on_call");
          people.forEach((name, person) ->
              address(Addresses.ofPerson(prefix + name), new Step.ToPerson(person)));
          schedules
              .keySet()
              .forEach(
                  name -> address(Addresses.ofSchedule(name), new Step.ToSchedule(name, false)));
        });
    return this;
  }

  private void address(String name, Step.Target target) {
    steps.put(name, List.of(new Step(target, Duration.ZERO, Optional.empty())));
  }

  /// What has been read.
  public OnCallConfig config(Map<String, TeamPolicy> teamPolicies) {
    return new OnCallConfig(defaultSteps, steps, teamPolicies, schedules, heartbeats);
  }

  /// Reports the receivers of people and schedules that are not defined.
  public void checkReceivers(Set<String> defined) {
    check(receivers, defined, "undefined receiver \"%s\" used in on_call");
  }

  /// Reports the time intervals of steps that are not defined.
  public void checkIntervals(Set<String> defined) {
    check(intervals, defined, "undefined time interval \"%s\" used in a step");
  }

  private static void check(List<Use> uses, Set<String> defined, String problem) {
    uses.stream()
        .filter(use -> !defined.contains(use.name()))
        .forEach(use -> use.fields().problem(use.key(), problem.replace("%s", use.name())));
  }

  static <T> Map<String, T> named(
      Fields section,
      String key,
      String prefix,
      int maxName,
      BiFunction<String, Fields, T> reader) {
    var all = new LinkedHashMap<String, T>();
    section
        .fields(key)
        .ifPresent(entries -> {
          for (String name : entries.keys()) {
            if (name.codePointCount(0, name.length()) > maxName || !NAME.matcher(name).matches()) {
              entries.problem(
                  name,
                  "expected a name of up to "
                      + maxName
                      + " letters, digits, spaces and _.@'-"
                      + " that starts with a letter or digit");
            }
            entries
                .fields(name)
                .ifPresentOrElse(
                    fields -> all.put(prefix + name, reader.apply(prefix + name, fields)),
                    () -> entries.problem(name, "expected its settings, found nothing"));
          }
        });
    if (all.size() > MAX_ENTRIES) {
      section.problem(key, "expected at most " + MAX_ENTRIES);
    }
    return all;
  }

  private Person person(String name, Fields fields) {
    var contacts = new ArrayList<Person.Contact>();
    for (YamlNode item : fields.items("notify")) {
      Fields step = Fields.of(item, fields.problems());
      contacts.add(
          new Person.Contact(
              receiver(step, "receiver"),
              step.duration("after").orElse(Duration.ZERO),
              interval(step, "every"),
              filter(step)));
      step.done("notify");
    }
    if (contacts.isEmpty() || contacts.size() > MAX_STEPS) {
      fields.problem(
          "notify",
          "expected 1 to " + MAX_STEPS + " steps, such as [{receiver: " + name + "-phone}]");
    }
    var person = new Person(name, fields.texts("aliases"), contacts);
    fields.done("a person");
    return person;
  }

  private void checkNames(Fields entries) {
    var owners = new HashMap<String, String>();
    for (String name : entries.keys()) {
      String owner = owners.putIfAbsent(Person.key(name), name);
      if (owner != null) {
        entries.problem(name, "differs from " + owner + " only in case");
      }
    }
    for (String name : entries.keys()) {
      for (String alias :
          Optional.ofNullable(people.get(name)).map(Person::aliases).orElse(List.of())) {
        String owner = owners.computeIfAbsent(Person.key(alias), _ -> name);
        if (alias.isBlank()) {
          entries.problem(name, "an alias is empty");
        } else if (!owner.equals(name)) {
          entries.problem(name, "the alias " + Quoting.quote(alias) + " also names " + owner);
        }
      }
    }
  }

  private Heartbeat heartbeat(String name, Fields fields) {
    Duration timeout = fields.duration("timeout").orElse(MAX_INTERVAL);
    require(fields, "timeout", "the longest time between two pings, such as 25h");
    if (timeout.toSeconds() < 1 || timeout.compareTo(MAX_INTERVAL) > 0) {
      fields.problem("timeout", "expected 1s to 366d");
    }
    List<Matcher> matchers = SilencesReader.matchers(fields);
    if (fields.node("matchers").isPresent() && matchers.isEmpty()) {
      fields.problem("matchers", "expected at least one matcher");
    }
    var heartbeat =
        new Heartbeat(
            name,
            timeout,
            labels(fields, Set.of(Heartbeat.LABEL)),
            matchers.isEmpty()
                ? matchers
                : scope.map(team -> team.confine(matchers)).orElse(matchers),
            SecretToken.read(http, fields, "token"));
    fields.done("a heartbeat");
    return heartbeat;
  }

  /// Reads the labels of a notice, and adds the team's.
  private Labels labels(Fields fields, Set<String> reserved) {
    return labels(fields, Sets.union(reserved, Set.of(Labels.ALERT_NAME)), scope);
  }

  /// Reads labels, of which Tocsin sets the reserved ones.
  static Labels labels(Fields fields, Set<String> reserved, Optional<Scope> scope) {
    Map<String, String> written = fields.textMap("labels");
    for (String name : written.keySet()) {
      if (!LabelNames.isUtf8(name)) {
        fields.problem("labels", Quoting.quote(name) + " is not a valid label name");
        return Labels.EMPTY;
      }
      if (reserved.contains(name)) {
        fields.problem("labels", "the label " + Quoting.quote(name) + " is set by Tocsin");
      }
    }
    Labels labels = Labels.of(written);
    try {
      return scope.map(team -> team.admit(labels)).orElse(labels);
    } catch (IllegalArgumentException e) {
      fields.problem("labels", String.valueOf(e.getMessage()));
      return labels;
    }
  }

  private Schedule schedule(String name, Fields fields) {
    ZoneId location = fields.parsed("location", TimeIntervalReader::zone).orElse(ZoneOffset.UTC);
    var rotations = new ArrayList<Rotation>();
    for (YamlNode item : fields.items("rotations")) {
      rotation(Fields.of(item, fields.problems()), location).ifPresent(rotations::add);
    }
    if (rotations.size() > MAX_ROTATIONS) {
      fields.problem("rotations", "expected at most " + MAX_ROTATIONS);
    }
    var schedule =
        new Schedule(
            name,
            scope,
            location,
            receiver(fields, "fallback"),
            rotations,
            people,
            reporting(fields),
            fields.fields("calendar").map(this::calendar),
            SecretToken.read(http, fields, "export_token"));
    fields.done("a schedule");
    return schedule;
  }

  private Schedule.Calendar calendar(Fields fields) {
    Optional<Secret> url = http.secret(fields, "url");
    if (url.isEmpty()) {
      fields.problem("url", "expected url or url_file");
    }
    try {
      fields.text("url").filter(text -> !text.isEmpty()).ifPresent(CalendarFeed::parse);
    } catch (IllegalArgumentException e) {
      fields.problem("url", String.valueOf(e.getMessage()));
    }
    Duration refresh = fields.duration("refresh").orElse(Duration.ofMinutes(5));
    if (refresh.toSeconds() < 10 || refresh.compareTo(Duration.ofDays(1)) > 0) {
      fields.problem("refresh", "expected 10s to 1d");
    }
    var feed =
        new CalendarFeed(
            url.orElse(Secret.of("")),
            http.read(fields, "http_config", HttpSettings.DEFAULT),
            fields.parsed("user_agent", OnCallReader::userAgent));
    fields.done("a calendar");
    return new Schedule.Calendar(feed, refresh, List.of());
  }

  private static String userAgent(String text) {
    if (!text.matches("[!-~][ -~]{0,499}")) {
      throw new IllegalArgumentException("expected one line of 1 to 500 ASCII characters");
    }
    return text;
  }

  private Schedule.Reporting reporting(Fields schedule) {
    Optional<Fields> notices = schedule.fields("notices");
    var reporting =
        new Schedule.Reporting(
            notices
                .flatMap(fields -> fields.bool("changes"))
                .orElse(Schedule.Reporting.DEFAULT.changes()),
            notices
                .flatMap(fields -> fields.bool("problems"))
                .orElse(Schedule.Reporting.DEFAULT.problems()),
            notices
                .map(fields -> labels(fields, ScheduleNotices.RESERVED))
                .orElseGet(() ->
                    scope
                        .map(team -> Labels.EMPTY.with(team.label(), team.values().getFirst()))
                        .orElse(Labels.EMPTY)));
    if (!reporting.changes() && !reporting.problems()) {
      notices.ifPresent(
          fields -> fields.withoutEffect("changes and problems are both off", "labels"));
    }
    notices.ifPresent(fields -> fields.done("notices"));
    return reporting;
  }

  private Optional<Rotation> rotation(Fields fields, ZoneId location) {
    List<String> names = fields.texts("people");
    if (names.isEmpty()) {
      fields.problem("people", "expected at least one person");
    }
    names.stream()
        .filter(name -> !people.containsKey(name))
        .forEach(name ->
            fields.problem(
                "people",
                new Diagnostic("undefined person \"" + name + "\"", "add them to on_call.people")));
    Optional<LocalDateTime> start = fields.parsed("start", OnCallReader::localTime);
    Optional<LocalDateTime> end = fields.parsed("end", OnCallReader::localTime);
    Optional<Duration> length = interval(fields, "length");
    require(fields, "start", "the local time of the first handoff, such as 2027-03-22T09:00");
    require(fields, "length", "the length of a shift, such as 1w");
    if (start.isPresent() && end.filter(time -> !time.isAfter(start.get())).isPresent()) {
      fields.problem("end", "must be after start");
    }
    long level = fields.integer("level").orElse(0L);
    if (level < 0 || level > MAX_ROTATIONS) {
      fields.problem("level", "expected 0 to " + MAX_ROTATIONS + ", found " + level);
    }
    List<TimeInterval> intervals =
        fields.items("time_intervals").stream()
            .map(item -> TimeIntervalReader.interval(Fields.of(item, fields.problems()), location))
            .toList();
    fields.done("a rotation");
    return start.flatMap(first ->
        length.map(
            each -> new Rotation(names, location, first, each, end, (int) level, intervals)));
  }

  private static LocalDateTime localTime(String text) {
    String expected =
        "expected a local time without a zone, such as 2027-03-22T09:00, found \"" + text + "\"";
    try {
      LocalDateTime time =
          LocalDateTime.parse(text.strip().replaceFirst(" +", "T").replaceFirst("T(\\d:)", "T0$1"));
      if (time.getYear() < 1970 || time.getYear() > 9999) {
        throw new IllegalArgumentException(expected);
      }
      return time;
    } catch (DateTimeParseException e) {
      throw new IllegalArgumentException(expected, e);
    }
  }

  /// Reads the steps of `outbox.defaults`.
  List<Step> defaultSteps(Fields policy) {
    defaultSteps = Optional.of(steps(policy));
    return defaultSteps.get();
  }

  /// Reads the steps of one receiver.
  List<Step> steps(String receiver, Fields policy) {
    List<Step> read = steps(policy);
    steps.put(prefix + receiver, read);
    return read;
  }

  private List<Step> steps(Fields policy) {
    var read = new ArrayList<Step>();
    for (YamlNode item : policy.items("escalations")) {
      Fields fields = Fields.of(item, policy.problems());
      Step.Target target = target(fields);
      Optional<Duration> after = fields.duration("after");
      require(fields, "after", "the time to wait for an acknowledgement, such as 15m");
      read.add(
          new Step(target, after.orElse(Duration.ZERO), interval(fields, "every"), filter(fields)));
      fields.done("escalations");
    }
    if (read.size() > MAX_STEPS) {
      policy.problem("escalations", "expected at most " + MAX_STEPS);
    }
    return List.copyOf(read);
  }

  private StepFilter filter(Fields step) {
    return new StepFilter(
        SilencesReader.matchers(step),
        intervals(step, "active_time_intervals"),
        intervals(step, "mute_time_intervals"));
  }

  private List<String> intervals(Fields step, String key) {
    List<String> names = step.texts(key);
    names.forEach(name -> intervals.add(new Use(step, key, name)));
    return names.stream().map(prefix::concat).toList();
  }

  private Step.Target target(Fields step) {
    String receiver = step.text("receiver", "");
    String person = step.text("person", "");
    String schedule = step.text("schedule", "");
    Optional<Boolean> next = step.bool("next");
    long targets = Stream.of(receiver, person, schedule).filter(name -> !name.isEmpty()).count();
    if (targets == 0) {
      step.problem(
          "receiver",
          new Diagnostic("receiver is missing in escalations", "set it, person or schedule"));
    } else if (targets > 1) {
      step.problem(
          schedule.isEmpty() ? "person" : "schedule",
          "set only one of receiver, person and schedule");
    } else if (next.isPresent() && schedule.isEmpty()) {
      step.problem("next", "applies only to a step with a schedule");
    } else if (!schedule.isEmpty() && !scheduleNames.contains(schedule)) {
      step.problem("schedule", "undefined schedule \"" + schedule + "\" used in escalations");
    } else if (!person.isEmpty() && !people.containsKey(person)) {
      step.problem(
          "person",
          new Diagnostic("undefined person \"" + person + "\"", "add them to on_call.people"));
    }
    if (!schedule.isEmpty()) {
      return new Step.ToSchedule(prefix + schedule, next.orElse(false));
    }
    Person named = people.get(person);
    return named == null ? new Step.ToReceiver(prefix + receiver) : new Step.ToPerson(named);
  }

  private String receiver(Fields fields, String key) {
    String name = fields.text(key, "");
    if (name.isEmpty()) {
      fields.problem(key, new Diagnostic(key + " is missing", "expected the name of a receiver"));
    } else {
      receivers.add(new Use(fields, key, name));
    }
    return prefix + name;
  }

  private static Optional<Duration> interval(Fields fields, String key) {
    Optional<Duration> interval = fields.duration(key);
    if (interval
        .filter(found -> found.compareTo(MIN_INTERVAL) < 0 || found.compareTo(MAX_INTERVAL) > 0)
        .isPresent()) {
      fields.problem(key, "expected 1m to 366d");
      return Optional.empty();
    }
    return interval;
  }

  private static void require(Fields fields, String key, String expected) {
    if (fields.node(key).isEmpty()) {
      fields.problem(key, "expected " + expected);
    }
  }
}
