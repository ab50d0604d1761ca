package tocsin.gotemplate.value;

/// The category of a type.
public enum Kind {
  /// No value at all: an untyped nil.
  INVALID,
  BOOL,
  INT,
  UINT,
  FLOAT,
  COMPLEX,
  STRING,
  SLICE,
  MAP,
  STRUCT,
  POINTER,
  INTERFACE
}
