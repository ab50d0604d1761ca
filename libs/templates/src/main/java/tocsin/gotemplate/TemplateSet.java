package tocsin.gotemplate;

import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.gotemplate.parse.ParseException;
import tocsin.gotemplate.parse.Parser;
import tocsin.gotemplate.parse.Tree;
import tocsin.gotemplate.value.Value;

/// Named templates that may invoke one another. Immutable: parsing more gives another set.
public final class TemplateSet {
  private final Functions functions;
  private final Map<String, Tree> trees;

  private TemplateSet(Functions functions, Map<String, Tree> trees) {
    this.functions = functions;
    this.trees = trees;
  }

  /// A set without templates.
  public static TemplateSet of(Functions functions) {
    return new TemplateSet(functions, Map.of());
  }

  /// Returns a set that also has `text`, under `name`, and its definitions. An empty template does
  /// not replace an existing one.
  public TemplateSet with(String name, String text) throws TemplateException {
    Map<String, Tree> parsed;
    try {
      parsed = Parser.parse(name, text, functions::has);
    } catch (ParseException e) {
      throw new TemplateException(String.valueOf(e.getMessage()));
    }
    var all = new HashMap<>(trees);
    parsed.forEach(
        (each, tree) -> all.merge(each, tree, (before, after) -> after.isEmpty() ? before : after));
    return new TemplateSet(functions, all);
  }

  /// This set with trees in place of those of the same names, and other functions.
  TemplateSet replacing(Map<String, Tree> others, Functions with) {
    var all = new HashMap<>(trees);
    all.putAll(others);
    return new TemplateSet(with, all);
  }

  /// The first undefined template that `name` calls, directly or indirectly.
  public Optional<String> missing(String name) {
    Set<String> seen = new HashSet<>(Set.of(name));
    var left = new ArrayDeque<>(List.of(name));
    while (!left.isEmpty()) {
      Tree tree = trees.get(left.pop());
      if (tree == null) {
        continue;
      }
      for (String called : Calls.of(tree.root())) {
        if (!trees.containsKey(called)) {
          return Optional.of(called);
        }
        if (seen.add(called)) {
          left.push(called);
        }
      }
    }
    return Optional.empty();
  }

  Optional<Tree> tree(String name) {
    return Optional.ofNullable(trees.get(name));
  }

  /// The functions that the templates were parsed with.
  public Functions functions() {
    return functions;
  }

  /// Renders a template.
  public String execute(String name, Value data, Limits limits) throws TemplateException {
    return execute(name, data, functions, limits);
  }

  /// Renders a template with functions bound to this execution.
  public String execute(String name, Value data, Functions with, Limits limits)
      throws TemplateException {
    Tree tree = trees.get(name);
    if (tree == null) {
      throw new TemplateException("template: no template \"" + name + "\"");
    }
    return Executor.execute(this, with, limits, tree, data);
  }
}
