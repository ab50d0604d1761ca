package tocsin.server.http;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import tocsin.config.web.Role;

/// The role that a resource or method requires. The default is viewer for `GET`, and editor
/// otherwise.
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.TYPE})
public @interface RequiresRole {
  /// The minimum role.
  Role value();
}
