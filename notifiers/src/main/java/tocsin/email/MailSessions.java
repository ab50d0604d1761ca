package tocsin.email;

import jakarta.mail.Session;
import jakarta.mail.util.StreamProvider;
import java.util.Properties;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import org.eclipse.angus.mail.util.MailStreamProvider;

/// Lends each connection a session. Creating one searches every jar for mail providers.
final class MailSessions {
  private static final Queue<Session> IDLE = new ConcurrentLinkedQueue<>();

  /// Otherwise each connection starts a thread to end a blocked write.
  private static final ScheduledThreadPoolExecutor WRITE_TIMEOUTS =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().name("smtp-timer").daemon().factory());

  static {
    WRITE_TIMEOUTS.setRemoveOnCancelPolicy(true);
    // Otherwise each part of a mail searches every jar for it.
    System.setProperty(StreamProvider.class.getName(), MailStreamProvider.class.getName());
  }

  private MailSessions() {}

  static Session borrow(Properties properties) {
    Session idle = IDLE.poll();
    Session session = idle == null ? Session.getInstance(new Properties()) : idle;
    session.getProperties().putAll(properties);
    session.getProperties().put("mail.smtp.executor.writetimeout", WRITE_TIMEOUTS);
    return session;
  }

  /// Call it once, when nothing uses the session any more.
  static void giveBack(Session session) {
    session.getProperties().clear();
    IDLE.add(session);
  }
}
