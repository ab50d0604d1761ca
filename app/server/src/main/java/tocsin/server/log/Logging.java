package tocsin.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.turbo.MDCFilter;
import ch.qos.logback.classic.turbo.TurboFilter;
import ch.qos.logback.core.ConsoleAppender;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import java.util.List;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;
import tocsin.server.replay.ReplayRun;

/// Configures logging from the flags. Libraries log only warnings and errors.
public final class Logging {
  private static final List<String> LIBRARIES =
      List.of(
          "io.dropwizard",
          "org.eclipse.jetty",
          "org.glassfish",
          "org.hibernate",
          "jakarta",
          "io.netty",
          "org.apache.kafka",
          "io.atomix",
          "io.camunda");

  private Logging() {}

  /// Writes to standard error from now on.
  public static void configure(LogLevel level, LogFormat format) {
    var context = (LoggerContext) LoggerFactory.getILoggerFactory();
    context.reset();
    Layout<ILoggingEvent> layout =
        switch (format) {
          case LOGFMT -> new LogfmtLayout();
          case JSON -> new JsonLayout();
        };
    layout.setContext(context);
    layout.start();
    var encoder = new LayoutWrappingEncoder<ILoggingEvent>();
    encoder.setContext(context);
    encoder.setLayout(layout);
    encoder.start();
    var appender = new ConsoleAppender<ILoggingEvent>();
    appender.setContext(context);
    appender.setTarget("System.err");
    appender.setEncoder(encoder);
    appender.start();
    var hangUps = new ClientDisconnectFilter();
    hangUps.setContext(context);
    hangUps.start();
    context.addTurboFilter(hangUps);
    context.addTurboFilter(withoutReplays());
    var root = context.getLogger("ROOT");
    root.setLevel(threshold(level));
    for (String library : LIBRARIES) {
      context.getLogger(library).setLevel(Level.WARN);
    }
    root.addAppender(appender);
    // Jersey uses java.util.logging.
    SLF4JBridgeHandler.removeHandlersForRootLogger();
    SLF4JBridgeHandler.install();
  }

  /// A replay's failures are simulated, and belong in its report.
  private static TurboFilter withoutReplays() {
    var filter = new MDCFilter();
    filter.setMDCKey(ReplayRun.LOG_CONTEXT_KEY);
    filter.setValue("true");
    filter.setOnMatch("DENY");
    filter.start();
    return filter;
  }

  private static Level threshold(LogLevel level) {
    return switch (level) {
      case DEBUG -> Level.DEBUG;
      case INFO -> Level.INFO;
      case WARN -> Level.WARN;
      case ERROR -> Level.ERROR;
    };
  }
}
