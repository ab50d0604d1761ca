package tocsin.gotemplate.html;

import tocsin.gotemplate.value.GoType;

/// String types that mark a value as trusted.
public final class SafeTypes {
  /// Markup that is written unchanged between tags.
  public static final GoType HTML = GoType.named("template.HTML", GoType.STRING).build();

  /// A URL that may have any scheme.
  public static final GoType URL = GoType.named("template.URL", GoType.STRING).build();

  private SafeTypes() {}
}
