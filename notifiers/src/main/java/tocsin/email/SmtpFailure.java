package tocsin.email;

import jakarta.mail.MessagingException;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.eclipse.angus.mail.smtp.SMTPSendFailedException;
import org.eclipse.angus.mail.smtp.SMTPSenderFailedException;
import tocsin.email.EmailSettings.Server;
import tocsin.http.UnsendableException;
import tocsin.net.UnreadableCertificate;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;

/// Classifies SMTP failures: 5xx replies are permanent; 4xx replies and network errors are retried.
final class SmtpFailure {
  private static final Pattern REPLY = Pattern.compile("^([2-5]\\d\\d)[ -]");
  private static final Pattern PASSWORDS_OFF =
      Pattern.compile(
          "(?i)\\b5\\d\\d[ -]5\\.7\\.(30|139)\\b.*basic authentication is (not"
              + " supported|disabled)");
  private static final int MAX_CHAIN = 20;

  private SmtpFailure() {}

  static SendResult delivery(MessagingException failure, Server server, boolean inDoubt) {
    List<Exception> chain = chain(failure);
    String cause = cause(chain, server);
    int code = chain.stream().mapToInt(SmtpFailure::code).filter(c -> c >= 400).max().orElse(0);
    boolean network = chain.stream().anyMatch(IOException.class::isInstance);
    if (chain.stream().anyMatch(UnsendableException.class::isInstance)) {
      return new Refused(FailureReason.OTHER, cause);
    }
    if (PASSWORDS_OFF.matcher(cause).find()) {
      return new Refused(
          FailureReason.AUTH_ERROR,
          "Microsoft 365 has turned off passwords for SMTP, so use smtp_auth_oauth2: " + cause);
    }
    if (code >= 500 && !network) {
      return new Refused(reason(code), cause);
    }
    if (chain.stream().anyMatch(SocketTimeoutException.class::isInstance)) {
      return new Retryable(Duration.ZERO, FailureReason.CONTEXT_DEADLINE_EXCEEDED, cause, inDoubt);
    }
    return new Retryable(
        Duration.ZERO,
        code == 0 ? FailureReason.OTHER : FailureReason.SERVER_ERROR,
        cause,
        inDoubt);
  }

  static FailureReason reason(int code) {
    return switch (code) {
      case 530, 534, 535, 538 -> FailureReason.AUTH_ERROR;
      default -> FailureReason.CLIENT_ERROR;
    };
  }

  private static List<Exception> chain(MessagingException failure) {
    var chain = new ArrayList<Exception>();
    Exception next = failure;
    while (next != null && chain.size() < MAX_CHAIN) {
      chain.add(next);
      next =
          next instanceof MessagingException mail
              ? mail.getNextException()
              : next.getCause() instanceof Exception below ? below : null;
    }
    return chain;
  }

  private static int code(Exception failure) {
    return switch (failure) {
      case SMTPSendFailedException send -> send.getReturnCode();
      case SMTPSenderFailedException sender -> sender.getReturnCode();

      default -> {
        Matcher reply = REPLY.matcher(String.valueOf(failure.getMessage()));
        yield reply.find() ? Integer.parseInt(reply.group(1)) : 0;
      }
    };
  }

  private static String cause(List<Exception> chain, Server server) {
    String text =
        chain.stream()
            .map(each -> String.valueOf(each.getMessage()).strip())
            .distinct()
            .reduce((a, b) -> a.contains(b) ? a : a + ": " + b)
            .orElse("");
    if (text.contains("STARTTLS is required but")) {
      return "'require_tls' is true (default) but \""
          + server
          + "\" does not advertise the STARTTLS extension";
    }
    return "send to "
        + server
        + ": "
        + UnreadableCertificate.explain(chain.getFirst()).orElse(text).replaceAll("\\s+", " ");
  }
}
