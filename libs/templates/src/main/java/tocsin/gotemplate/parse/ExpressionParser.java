package tocsin.gotemplate.parse;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import tocsin.gotemplate.parse.Node.Command;
import tocsin.gotemplate.parse.Node.Operand;
import tocsin.gotemplate.parse.Node.Pipe;
import tocsin.gotemplate.parse.Token.Kind;
import tocsin.gotemplate.value.Quotes;

/// Parses the expression of an action.
///
/// ```
/// pipeline = [variable ["," variable] (":=" | "=")] command {"|" command} ["|"]
/// command  = operand {space operand}
/// operand  = literal | (field | variable | function | "(" pipeline ")") {field}
/// ```
///
/// @param isVariable tests whether an enclosing block declares a variable
/// @param declared receives the variables that the expression declares
record ExpressionParser(
    Tokens tokens,
    Predicate<String> isFunction,
    Predicate<String> isVariable,
    Set<String> declared) {
  Pipe pipeline(String clause, String closer, int depth) throws ParseException {
    int position = tokens.current().position();
    List<Node.Variable> targets = new ArrayList<>();
    while (atTarget(",")) {
      targets.add(target());
      checkSecondTarget(clause, targets.size());
    }
    boolean assigns = atTarget("=");
    if (assigns || atTarget(":=")) {
      targets.add(target());
    }
    var commands = new ArrayList<Command>();
    while (atOperand()) {
      commands.add(command(depth));
    }
    tokens.require(closer, clause);
    if (commands.isEmpty()) {
      throw tokens.error("missing value for " + clause);
    }
    for (int stage = 2; stage <= commands.size(); stage++) {
      if (isLiteral(commands.get(stage - 1).operands().getFirst())) {
        throw tokens.error("non executable command in pipeline stage " + stage);
      }
    }
    return new Pipe(position, assigns, targets, commands);
  }

  private boolean atTarget(String symbol) {
    return tokens.current().kind() == Kind.VARIABLE && tokens.ahead(1).is(symbol);
  }

  private Node.Variable target() {
    Token variable = tokens.take();
    tokens.take();
    declared.add(variable.text());
    return new Node.Variable(variable.position(), List.of(variable.text()));
  }

  private void checkSecondTarget(String clause, int commas) throws ParseException {
    if (commas > (clause.equals("range") ? 1 : 0)) {
      throw tokens.error("too many declarations in " + clause);
    }
    if (tokens.current().kind() != Kind.VARIABLE && !atCloser()) {
      throw tokens.error("range can only initialize variables");
    }
  }

  private boolean atCloser() {
    return tokens.current().is("}}") || tokens.current().is(")");
  }

  private boolean atOperand() {
    Token token = tokens.current();
    return switch (token.kind()) {
      case NAME, FIELD, VARIABLE, STRING, CHARACTER, NUMBER, COMPLEX -> true;
      case SYMBOL, KEYWORD -> token.is("(") || token.is(".") || token.is("nil");
      case TEXT, END, ERROR -> false;
    };
  }

  private static boolean isLiteral(Operand operand) {
    return switch (operand) {
      case Node.Bool _, Node.Dot _, Node.Nil _, Node.Numeral _, Node.Str _ -> true;
      case Pipe _, Node.Field _, Node.Variable _, Node.Chain _, Node.Identifier _ -> false;
    };
  }

  private Command command(int depth) throws ParseException {
    int position = tokens.current().position();
    var operands = new ArrayList<Operand>();
    do {
      Operand head = primary(depth);
      operands.add(tokens.atAttachedField() ? withFields(head) : head);
    } while (tokens.current().spaced() && atOperand());
    if (!atCloser()) {
      tokens.require("|", "operand");
    }
    return new Command(position, operands);
  }

  private Operand withFields(Operand head) throws ParseException {
    int position = tokens.current().position();
    var path = new ArrayList<String>();
    while (tokens.atAttachedField()) {
      path.add(tokens.take().text().substring(1));
    }
    if (isLiteral(head)) {
      throw tokens.error("unexpected . after term " + Quotes.quote(head.toString()));
    }
    if (head instanceof Node.Field field) {
      path.addAll(0, field.names());
      return new Node.Field(position, path);
    }
    if (head instanceof Node.Variable variable) {
      path.addAll(0, variable.names());
      return new Node.Variable(position, path);
    }
    return new Node.Chain(position, head, path);
  }

  private Operand primary(int depth) throws ParseException {
    Token token = tokens.current();
    int at = token.position();
    if (token.kind() == Kind.STRING) {
      return new Node.Str(at, token.text(), tokens.string("operand"));
    }
    return switch (tokens.take().text()) {
      case "(" -> {
        Parser.checkDepth(tokens, depth + 1);
        yield pipeline("parenthesized pipeline", ")", depth + 1);
      }
      case String _ when token.is(".") -> new Node.Dot(at);
      case "nil" -> new Node.Nil(at);
      case "true", "false" -> new Node.Bool(at, token.text().equals("true"));
      case String name when token.kind() == Kind.FIELD ->
          new Node.Field(at, List.of(name.substring(1)));
      case String name when token.kind() == Kind.VARIABLE -> variable(at, name);
      case String name when token.kind() == Kind.NAME -> function(at, name);
      default -> new Node.Numeral(at, token.text(), constant(token));
    };
  }

  private Operand variable(int at, String name) throws ParseException {
    if (declared.contains(name) || isVariable.test(name)) {
      return new Node.Variable(at, List.of(name));
    }
    throw tokens.error("undefined variable " + Quotes.quote(name));
  }

  private Operand function(int at, String name) throws ParseException {
    if (isFunction.test(name)) {
      return new Node.Identifier(at, name);
    }
    throw tokens.error("function " + Quotes.quote(name) + " not defined");
  }

  private Constant constant(Token token) throws ParseException {
    try {
      if (token.kind() == Kind.CHARACTER) {
        return Constant.character(token.text());
      }
      return token.kind() == Kind.COMPLEX
          ? Constant.complex(token.text())
          : Constant.number(token.text());
    } catch (ParseException e) {
      throw tokens.error(String.valueOf(e.getMessage()));
    }
  }
}
