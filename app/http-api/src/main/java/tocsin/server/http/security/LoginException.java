package tocsin.server.http.security;

import org.jspecify.annotations.Nullable;

/// A login failed. The message is shown to the user; the cause is only logged.
final class LoginException extends Exception {
  private static final long serialVersionUID = 1L;

  private final int status;

  LoginException(int status, String message) {
    this(status, message, null);
  }

  LoginException(int status, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.status = status;
  }

  int status() {
    return status;
  }
}
