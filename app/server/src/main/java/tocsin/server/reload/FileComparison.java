package tocsin.server.reload;

import static java.util.stream.Collectors.joining;

import java.io.CharConversionException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.settings.Scopes;
import tocsin.files.FileSnapshot;
import tocsin.files.Globs;
import tocsin.files.TextFiles;
import tocsin.labels.Scope;
import tocsin.metering.RequestMemory;
import tocsin.reason.Reason;
import tocsin.rules.RuleFile;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.RuleSpec;
import tocsin.server.explain.Cause;
import tocsin.server.explain.FileDifference;
import tocsin.server.explain.RuleVersions;
import tocsin.server.rulenames.RuleName;
import tocsin.yaml.Problems;

/// One comparison of the disk with the files as they were read. It quotes only rules, because other
/// files hold secrets.
final class FileComparison {
  private static final Path HERE = Path.of("");
  private static final int MAX_NEIGHBOURS = 500;
  private static final long MAX_NEIGHBOUR_BYTES = 1 << 20;
  private static final Pattern RULE_FILE_NAME =
      Pattern.compile("(?i).*(\\.ya?ml|\\.json|rule|alert).*");
  private static final Pattern COMMENT_MARK = Pattern.compile("(?m)^[ \\t]*#+");

  private final FileSnapshot read;
  private final List<RulePattern> patterns = new ArrayList<>();

  /// By absolute path, the files that were read or that a reload would read.
  private final Map<Path, Path> files = new TreeMap<>();

  private final Set<Path> ruleFiles = new HashSet<>();
  private final Map<Path, Scope> owners = new HashMap<>();

  /// The files that are near rule files and that nothing reads, with the pattern that is nearest.
  private final Map<Path, Optional<RulePattern>> neighbours = new TreeMap<>();

  private record RulePattern(String glob, Optional<Scope> team) {
    String folder() {
      return glob.substring(0, glob.lastIndexOf('/') + 1);
    }
  }

  /// @param mainFile rule files are also searched beside it
  FileComparison(FileSnapshot read, List<String> ruleGlobs, Scopes scopes, Path mainFile) {
    this.read = read;
    read.contents().keySet().forEach(name -> add(Path.of(name)));
    read.searches()
        .forEach(search ->
            matching(search.glob(), search.folder()).stream()
                .filter(file -> !search.matched().contains(file.toString()))
                .forEach(this::add));
    ruleGlobs.forEach(glob -> patterns.add(new RulePattern(glob, Optional.empty())));
    new TreeMap<>(scopes.teams())
        .forEach((name, team) -> {
          team.ruleFiles()
              .forEach(glob -> patterns.add(new RulePattern(glob, Optional.of(scopes.of(name)))));
          Stream.concat(team.ruleFiles().stream(), team.routeFiles().stream())
              .flatMap(glob -> matching(glob, HERE).stream())
              .forEach(file -> owners.put(key(file), scopes.of(name)));
        });
    patterns.forEach(
        pattern -> matching(pattern.glob(), HERE).forEach(file -> ruleFiles.add(key(file))));
    for (String depth : List.of("*", "*/*")) {
      patterns.forEach(
          pattern -> addNeighbours(matching(pattern.folder() + depth, HERE), Optional.of(pattern)));
      addNeighbours(
          matching(depth, mainFile.resolveSibling("")),
          patterns.stream().filter(each -> each.team().isEmpty()).findFirst());
    }
  }

  private void add(Path file) {
    files.putIfAbsent(key(file), file);
  }

  private void addNeighbours(List<Path> found, Optional<RulePattern> pattern) {
    // Kubernetes keeps a second name for each file of a volume in a folder that starts with
    // dots.
    found.stream()
        .map(FileComparison::key)
        .filter(file ->
            !files.containsKey(file)
                && !ruleFiles.contains(file)
                && !file.toString().contains("/..")
                && RULE_FILE_NAME.matcher(String.valueOf(file.getFileName())).matches())
        .takeWhile(_ -> neighbours.size() < MAX_NEIGHBOURS)
        .forEach(file -> neighbours.putIfAbsent(file, pattern));
  }

  private static Path key(Path file) {
    return file.toAbsolutePath().normalize();
  }

  /// Relative if possible, so that members with different working directories agree.
  private static String name(Path file) {
    return (file.startsWith(key(HERE)) && key(HERE).getNameCount() > 0
            ? key(HERE).relativize(file)
            : file)
        .toString();
  }

  private static List<Path> matching(String glob, Path folder) {
    try {
      return Globs.matching(glob, folder);
    } catch (IOException _) {
      return List.of(); // a reload reports that, if it needs the folder
    }
  }

  /// Changes when any of the files does.
  String version() {
    return Stream.concat(files.keySet().stream(), neighbours.keySet().stream())
        .map(WatchedFiles::version)
        .collect(joining());
  }

  Stream<FileDifference> differences() {
    Stream<FileDifference> unmatched =
        patterns.stream()
            .filter(each -> matching(each.glob(), HERE).isEmpty())
            .map(each ->
                new FileDifference(
                    each.glob(),
                    each.team(),
                    Optional.empty(),
                    new Cause(
                        Reason.RULE_NOT_READ,
                        "the rule file pattern " + each.glob() + " matches no file")));
    return Stream.of(
            files.entrySet().stream().flatMap(each -> changes(each.getKey(), each.getValue())),
            unmatched,
            files.entrySet().stream()
                .filter(each -> ruleFiles.contains(each.getKey()))
                .flatMap(each -> commented(each.getKey(), textIn(read, each.getValue()))),
            neighbours.entrySet().stream().flatMap(each -> unread(each.getKey(), each.getValue())))
        .flatMap(each -> each);
  }

  private FileDifference difference(
      Path file, Optional<RuleName> rule, Reason reason, String text) {
    return new FileDifference(
        name(file), Optional.ofNullable(owners.get(file)), rule, new Cause(reason, text));
  }

  private Stream<FileDifference> changes(Path file, Path asRead) {
    boolean exists = Files.exists(asRead);
    if (exists && !Files.isRegularFile(asRead)) {
      return Stream.empty();
    }
    String before = textIn(read, asRead);
    String after = onDisk(asRead);
    if (before.equals(after)) {
      return Stream.empty();
    }
    String change =
        !exists
            ? "was deleted"
            : before.isEmpty()
                ? "is new"
                : "was edited (from line " + firstDifferentLine(before, after) + ")";
    String clause = "the file " + name(file) + " " + change + " and has not been reloaded";
    var found =
        new ArrayList<>(
            List.of(
                difference(
                    file,
                    Optional.empty(),
                    Reason.NOT_RELOADED,
                    clause + ", so that change is not in force")));
    if (ruleFiles.contains(file)) {
      Map<RuleName, List<RuleSpec>> old = byName(before);
      Map<RuleName, List<RuleSpec>> written = byName(after);
      Set<RuleName> names = RuleName.in(after).collect(Collectors.toCollection(LinkedHashSet::new));
      names.addAll(written.keySet());
      Stream.concat(names.stream(), old.keySet().stream())
          .distinct()
          .forEach(rule -> {
            Optional<String> effect =
                !names.contains(rule)
                    ? Optional.of("remove the rule " + rule.name())
                    : !old.containsKey(rule)
                        ? Optional.of("add the rule " + rule.name())
                        : RuleVersions.difference(
                                old.get(rule), written.getOrDefault(rule, old.get(rule)))
                            .map(text -> "change " + rule.name() + ": " + text);
            effect.ifPresent(text ->
                found.add(
                    difference(
                        file,
                        Optional.of(rule),
                        Reason.NOT_RELOADED,
                        clause + ", which would " + text)));
          });
    }
    return found.stream();
  }

  private static long firstDifferentLine(String before, String after) {
    int at = Arrays.mismatch(before.toCharArray(), after.toCharArray());
    return 1 + after.chars().limit(at).filter(c -> c == '\n').count();
  }

  private Stream<FileDifference> commented(Path file, String text) {
    Set<RuleName> active = RuleName.in(text).collect(Collectors.toSet());
    return RuleName.in(COMMENT_MARK.matcher(text).replaceAll(""))
        .filter(rule -> !active.contains(rule))
        .map(rule ->
            difference(
                file,
                Optional.of(rule),
                Reason.RULE_NOT_READ,
                "the rule " + rule.name() + " is commented out in " + name(file)));
  }

  private Stream<FileDifference> unread(Path file, Optional<RulePattern> nearest) {
    if (file.toFile().length() > MAX_NEIGHBOUR_BYTES) {
      return Stream.empty();
    }
    // Only a folder from which a team may load any file is known to be that team's.
    Optional<Scope> team =
        nearest
            .filter(pattern ->
                pattern.glob().startsWith(pattern.folder() + "*.")
                    && key(Path.of(pattern.folder())).equals(file.getParent())
                    && patterns.stream()
                        .allMatch(other ->
                            other.team().equals(pattern.team())
                                || !other.folder().equals(pattern.folder())))
            .flatMap(RulePattern::team);
    String why =
        nearest
            .map(pattern ->
                "which no rule file pattern matches (the nearest is " + pattern.glob() + ")")
            .orElse("but neither rule_files nor --rules names any file");
    return RuleName.in(onDisk(file))
        .map(rule ->
            new FileDifference(
                name(file),
                team,
                Optional.of(rule),
                new Cause(
                    Reason.RULE_NOT_READ,
                    "the rule %s is in %s, %s".formatted(rule.name(), name(file), why))));
  }

  private static Map<RuleName, List<RuleSpec>> byName(String text) {
    return groups(text).stream()
        .flatMap(group -> group.rules().stream())
        .collect(Collectors.groupingBy(RuleName::of, LinkedHashMap::new, Collectors.toList()));
  }

  /// The groups of a rule file with their rules, even if they are paused or invalid.
  static List<RuleGroupSpec> groups(String text) {
    try {
      return new RequestMemory(new ReloadAllowance())
          .call(() -> RuleFile.read("", text, _ -> {}, RuleFile.Unknown.IGNORED, new Problems()));
    } catch (RejectedExecutionException _) {
      return List.of(); // a reload reports that it is too large
    }
  }

  /// Empty if the file was not read, or is no text.
  static String textIn(FileSnapshot files, Path file) {
    try {
      return TextFiles.decode(
          files.contents().getOrDefault(file.toAbsolutePath().toString(), new byte[0]));
    } catch (CharConversionException _) {
      return "";
    }
  }

  /// Empty if the file is missing, or is no text.
  private static String onDisk(Path file) {
    try {
      return TextFiles.read(file);
    } catch (IOException _) {
      return "";
    }
  }
}
