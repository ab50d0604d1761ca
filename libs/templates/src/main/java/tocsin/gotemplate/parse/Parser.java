package tocsin.gotemplate.parse;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tocsin.gotemplate.parse.Node.Block;
import tocsin.gotemplate.parse.Node.Pipe;
import tocsin.gotemplate.parse.Node.Statement;
import tocsin.gotemplate.parse.Token.Kind;
import tocsin.gotemplate.value.Quotes;

/// Builds template trees in one pass over the actions, with a stack of the sections that are open.
public final class Parser {
  /// Limits the nesting of sections and parentheses, because execution is recursive.
  static final int MAX_NESTING = 200;

  private final String name;
  private final String text;
  private final Predicate<String> isFunction;
  private final Tokens tokens;
  private final Map<String, Tree> trees = new LinkedHashMap<>();
  private final Deque<Section> open = new ArrayDeque<>();

  /// What to do with a section at its `end`.
  private interface Completion {
    void accept(Block body, @Nullable Block otherwise) throws ParseException;
  }

  private static final class Section {
    final String keyword;
    final Completion completion;
    final Set<String> variables = new HashSet<>();
    final List<Statement> statements = new ArrayList<>();
    int position;
    @Nullable Block beforeElse;

    /// Set by `else if` and `else with`, whose `end` also closes this section.
    boolean sharesEnd;

    Section(String keyword, Completion completion) {
      this.keyword = keyword;
      this.completion = completion;
    }

    boolean isTemplate() {
      return keyword.equals("define") || keyword.equals("block");
    }

    void complete() throws ParseException {
      var last = new Block(position, statements);
      completion.accept(beforeElse == null ? last : beforeElse, beforeElse == null ? null : last);
    }
  }

  private Parser(String name, String text, Predicate<String> isFunction) {
    this.name = name;
    this.text = text;
    this.isFunction = isFunction;
    this.tokens = new Tokens(name, text);
  }

  /// Returns the templates that `text` defines, and the text itself under `name`.
  ///
  /// @param isFunction tests whether a function exists
  public static Map<String, Tree> parse(String name, String text, Predicate<String> isFunction)
      throws ParseException {
    return new Parser(name, text, isFunction).run();
  }

  static void checkDepth(Tokens tokens, int depth) throws ParseException {
    if (depth > MAX_NESTING) {
      throw tokens.error("nesting is deeper than " + MAX_NESTING);
    }
  }

  private Map<String, Tree> run() throws ParseException {
    open.push(new Section("define", (body, _) -> define(name, body)));
    while (tokens.current().kind() != Kind.END) {
      Token token = tokens.current();
      if (token.kind() == Kind.TEXT) {
        add(new Node.Text(token.position(), tokens.take().text()));
        continue;
      }
      tokens.require("{{", "input");
      int depth = open.size();
      action(token);
      if (open.size() <= depth) {
        tokens.openedBy(null);
      }
    }
    if (open.size() > 1) {
      throw tokens.error("unexpected EOF");
    }
    open.pop().complete();
    return trees;
  }

  private void action(Token delimiter) throws ParseException {
    if (open.size() == 1 && tokens.skip("define")) {
      String defined = tokens.string("define clause");
      tokens.require("}}", "define clause");
      begin("define", (body, _) -> define(defined, body));
      return;
    }
    tokens.openedBy(delimiter);
    Token first = tokens.current();
    switch (first.text()) {
      case "if", "with", "range" -> control(tokens.take().text());
      case "template", "block" -> call(tokens.take().text());
      case "break", "continue" -> jump(tokens.take());
      case "else" -> otherwise();
      case "end" -> end();
      default ->
          add(new Node.Action(first.position(), expression("command", open.element().variables)));
    }
  }

  private void add(Statement statement) {
    open.element().statements.add(statement);
  }

  private void begin(String keyword, Completion completion) throws ParseException {
    checkDepth(tokens, open.size());
    open.push(new Section(keyword, completion));
    open.element().position = tokens.current().position();
  }

  /// Tests the open sections of the innermost template.
  private boolean inside(Predicate<Section> test) {
    return open.stream().filter(test.or(Section::isTemplate)).findFirst().filter(test).isPresent();
  }

  private Pipe expression(String clause, Set<String> declared) throws ParseException {
    Predicate<String> visible =
        variable -> variable.equals("$") || inside(section -> section.variables.contains(variable));
    return new ExpressionParser(tokens, isFunction, visible, declared)
        .pipeline(clause, "}}", open.size() - 1);
  }

  private void control(String keyword) throws ParseException {
    var declared = new HashSet<String>();
    Pipe pipe = expression(keyword, declared);
    begin(keyword, (body, otherwise) -> add(controlNode(keyword, pipe, body, otherwise)));
    open.element().variables.addAll(declared);
  }

  private static Statement controlNode(
      String keyword, Pipe pipe, Block body, @Nullable Block otherwise) {
    return switch (keyword) {
      case "if" -> new Node.If(pipe.position(), pipe, body, otherwise);
      case "with" -> new Node.With(pipe.position(), pipe, body, otherwise);
      default -> new Node.Range(pipe.position(), pipe, body, otherwise);
    };
  }

  private void call(String keyword) throws ParseException {
    int position = tokens.current().position();
    String clause = keyword + " clause";
    String callee = tokens.string(clause);
    boolean defines = keyword.equals("block");
    Pipe argument =
        !defines && tokens.skip("}}") ? null : expression(clause, open.element().variables);
    add(new Node.Call(position, callee, argument));
    if (defines) {
      begin(keyword, (body, _) -> define(callee, body));
    }
  }

  private void jump(Token keyword) throws ParseException {
    Statement jump =
        keyword.is("break")
            ? new Node.Break(keyword.position())
            : new Node.Continue(keyword.position());
    tokens.require("}}", jump.toString());
    if (!inside(section -> section.keyword.equals("range") && section.beforeElse == null)) {
      throw tokens.error(jump + " outside {{range}}");
    }
    add(jump);
  }

  private void otherwise() throws ParseException {
    tokens.take();
    boolean chained = tokens.current().is("if") || tokens.current().is("with");
    if (!chained) {
      tokens.require("}}", "else");
    }
    Section section = open.element();
    if (section.isTemplate()) {
      throw tokens.error(
          "unexpected {{else}}" + (open.size() == 1 ? "" : " in " + section.keyword + " clause"));
    }
    if (section.beforeElse != null) {
      throw tokens.error("expected end; found {{else}}");
    }
    section.beforeElse = new Block(section.position, section.statements);
    section.statements.clear();
    section.position = tokens.current().position();
    if (chained) {
      tokens.openedBy(null);
      tokens.require(section.keyword, "input");
      section.sharesEnd = true;
      control(section.keyword);
    }
  }

  private void end() throws ParseException {
    tokens.take();
    tokens.require("}}", "end");
    if (open.size() == 1) {
      throw tokens.error("unexpected {{end}}");
    }
    do {
      open.pop().complete();
    } while (open.element().sharesEnd);
  }

  private void define(String defined, Block body) throws ParseException {
    var tree = new Tree(defined, name, text, body);
    boolean taken = trees.containsKey(defined) && !trees.get(defined).isEmpty();
    if (taken && !tree.isEmpty()) {
      throw tokens.error("template: multiple definition of template " + Quotes.quote(defined));
    }
    if (!taken) {
      trees.put(defined, tree);
    }
  }
}
