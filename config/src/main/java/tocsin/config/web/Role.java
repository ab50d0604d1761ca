package tocsin.config.web;

import java.util.Arrays;
import java.util.Locale;

/// A user's permissions. Viewer, editor and admin each include the previous one.
public enum Role {
  /// Has read access.
  VIEWER,
  /// Also posts alerts and samples, silences, tests receivers and manages the outbox.
  EDITOR,
  /// Also reloads the configuration and deletes samples.
  ADMIN,
  /// Only posts alerts and samples. Editors and admins may do so too.
  SENDER;

  /// Parses a role's name.
  ///
  /// @throws IllegalArgumentException if it is unknown
  public static Role of(String word) {
    return Arrays.stream(values())
        .filter(role -> role.word().equals(word))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException("expected sender, viewer, editor or admin" + found(word)));
  }

  /// A word that is long enough to be a misplaced token is not quoted.
  private static String found(String word) {
    return word.length() < Authentication.MIN_SECRET_LENGTH ? ", found \"" + word + "\"" : "";
  }

  /// The name in configuration files, pages and messages.
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  /// Whether this role has all permissions of another.
  public boolean includes(Role other) {
    return switch (this) {
      case ADMIN -> true;
      case EDITOR -> other != ADMIN;
      case VIEWER, SENDER -> other == this;
    };
  }
}
