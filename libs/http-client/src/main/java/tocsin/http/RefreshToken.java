package tocsin.http;

import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;

/// A configured refresh token, and the replacement that the server last issued for it.
final class RefreshToken {
  private final Secret configured;

  /// A server that rotates tokens may treat concurrent uses of one as theft.
  private final ReentrantLock lock = new ReentrantLock();

  private String original = "";
  private String current = "";

  /// Exchanges a refresh token for an access token.
  interface Redemption {
    IssuedToken redeem(String token) throws IOException, InterruptedException;
  }

  RefreshToken(Secret configured) {
    this.configured = configured;
  }

  /// Uses the newest token. A change to the secret's file takes precedence over a replacement.
  IssuedToken use(Redemption redemption) throws IOException, InterruptedException {
    lock.lockInterruptibly();
    try {
      String secret = configured.reveal();
      if (!secret.equals(original)) {
        original = secret;
        current = secret;
      }
      IssuedToken issued = redemption.redeem(current);
      if (!issued.refreshToken().isEmpty()) {
        current = issued.refreshToken();
      }
      return issued;
    } finally {
      lock.unlock();
    }
  }
}
