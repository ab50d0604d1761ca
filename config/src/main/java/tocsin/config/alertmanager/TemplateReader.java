package tocsin.config.alertmanager;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tocsin.files.Globs;
import tocsin.gotemplate.Limits;
import tocsin.template.GoTemplates;
import tocsin.template.MarkedTemplates;
import tocsin.template.MustacheTemplates;
import tocsin.template.TemplateException;
import tocsin.template.Templates;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// Loads the files that `templates` lists.
final class TemplateReader {
  private final InstantSource clock;

  public TemplateReader(InstantSource clock) {
    this.clock = clock;
  }

  /// The templates; empty, with problems added, when a file cannot be read or parsed.
  public Optional<Templates> read(Fields top, Path folder) {
    var files = new ArrayList<Path>();
    for (YamlNode item : top.items("templates")) {
      if (item instanceof YamlNode.Scalar scalar) {
        files(top, scalar, folder, files);
      } else {
        top.problems().add(item, "expected a path, found " + item.kind());
      }
    }
    try {
      return Optional.of(
          new MarkedTemplates(
              GoTemplates.load(files, clock, Limits.DEFAULT),
              new MustacheTemplates(Limits.DEFAULT)));
    } catch (TemplateException e) {
      top.problem("templates", e.getMessage());
      return Optional.empty();
    }
  }

  /// Like [#read], for a configuration whose `templates` name uploaded texts instead of files. A
  /// text that they do not name applies too, as in Mimir, but the named ones override it.
  Optional<Templates> readUploaded(Fields top, Map<String, String> texts, String tenant) {
    List<String> patterns = top.texts("templates");
    for (String name : Stream.concat(patterns.stream(), texts.keySet().stream()).toList()) {
      if (name.isEmpty() || name.contains("/") || name.contains("\\") || name.equals("..")) {
        top.problem(
            "templates",
            "invalid template name \"" + name + "\": it must be a file name without a directory");
        return Optional.empty();
      }
    }
    try {
      GoTemplates all = GoTemplates.ofTenant(tenant, clock, Limits.DEFAULT);
      for (boolean listed : List.of(false, true)) {
        for (Map.Entry<String, String> text : new TreeMap<>(texts).entrySet()) {
          if (patterns.stream().anyMatch(glob -> matches(glob, text.getKey())) == listed) {
            all = all.with(text.getKey(), text.getValue());
          }
        }
      }
      return Optional.of(new MarkedTemplates(all, new MustacheTemplates(Limits.DEFAULT)));
    } catch (TemplateException | IllegalArgumentException e) {
      top.problem("templates", String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  private static boolean matches(String glob, String name) {
    return glob.equals(name)
        || FileSystems.getDefault().getPathMatcher("glob:" + glob).matches(Path.of(name));
  }

  private static void files(Fields top, YamlNode.Scalar glob, Path folder, List<Path> files) {
    try {
      files.addAll(Globs.matching(glob.text(), folder));
    } catch (IOException e) {
      top.problems().add(glob, glob.text() + ": " + e.getMessage());
    }
  }
}
