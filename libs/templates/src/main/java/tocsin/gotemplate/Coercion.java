package tocsin.gotemplate;

import java.util.Map;
import tocsin.gotemplate.parse.Node;
import tocsin.gotemplate.parse.Node.Operand;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.Kind;
import tocsin.gotemplate.value.Value;

/// Converts arguments to the types of parameters.
final class Coercion {
  private static final Map<Kind, String> LITERAL_KINDS =
      Map.of(
          Kind.BOOL,
          "bool",
          Kind.STRING,
          "string",
          Kind.INT,
          "integer",
          Kind.UINT,
          "unsigned integer",
          Kind.FLOAT,
          "float");

  private Coercion() {}

  static boolean takesTypeOfParameter(Operand operand, GoType type) {
    boolean constant =
        operand instanceof Node.Str
            || operand instanceof Node.Numeral
            || operand instanceof Node.Bool;
    return operand instanceof Node.Nil
        || (constant && type != GoType.ANY && type != GoType.REFLECTED);
  }

  static Value literal(Run run, Operand literal, GoType type) throws TemplateException {
    Kind kind = type.kind();
    return switch (literal) {
      case Node.Str string when kind == Kind.STRING -> new Value.Str(string.text(), type);
      case Node.Bool bool when kind == Kind.BOOL -> Value.of(bool.value());
      case Node.Numeral(_, _, var number) when kind == Kind.INT && number.integer().isPresent() ->
          new Value.Int(number.integer().getAsLong(), type);
      case Node.Numeral(_, _, var number) when kind == Kind.UINT && number.unsigned().isPresent() ->
          new Value.Int(number.unsigned().getAsLong(), type);
      case Node.Numeral(_, _, var number)
          when kind == Kind.FLOAT && number.floating().isPresent() ->
          Value.of(number.floating().getAsDouble());
      case Node.Nil _ when type.canBeNil() -> value(run, Value.NOTHING, type);
      case Node.Nil _ -> throw run.failure("cannot assign nil to " + type);
      default ->
          throw run.failure(
              LITERAL_KINDS.containsKey(kind)
                  ? "expected " + LITERAL_KINDS.get(kind) + "; found " + literal
                  : "can't handle " + literal + " for arg of type " + type);
    };
  }

  static Value value(Run run, Value given, GoType type) throws TemplateException {
    if (type == GoType.REFLECTED) {
      return given;
    }
    if (given instanceof Value.Nothing) {
      return absent(run, type);
    }
    Value value = Value.unbox(given);
    if (value.type().isAssignableTo(type)) {
      return value;
    }
    if (value instanceof Value.Struct pointer && pointer.struct() == type) {
      return new Value.Struct(type, type, pointer.fields());
    }
    throw run.failure(
        "wrong type for value; expected "
            + type
            + "; got "
            + (value instanceof Value.Nothing ? given : value).type());
  }

  private static Value absent(Run run, GoType type) throws TemplateException {
    return switch (type.kind()) {
      case INTERFACE, SLICE, MAP -> Value.unbox(Collections.zero(type));
      case INVALID, BOOL, INT, UINT, FLOAT, COMPLEX, STRING, STRUCT, POINTER ->
          throw run.failure("invalid value; expected " + type);
    };
  }
}
