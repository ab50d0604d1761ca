package tocsin.server.events;

import java.util.Locale;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.MatcherText;
import tocsin.silence.Silence;

/// What a client did to a silence.
public enum SilenceChange {
  CREATE,
  UPDATE,
  EXPIRE;

  private static final Logger LOG = LoggerFactory.getLogger(SilenceChange.class);

  /// Writes the line of `--log.silences`, with Alertmanager's message and keys.
  public void log(Silence silence) {
    LOG.atInfo()
        .addKeyValue("Id", silence.id())
        .addKeyValue("CreatedBy", silence.createdBy())
        .addKeyValue("Comment", silence.comment())
        .addKeyValue("StartsAt", silence.startsAt())
        .addKeyValue("EndsAt", silence.endsAt())
        .addKeyValue("Matchers", MatcherText.of(silence.matchers()))
        .log(name().toLowerCase(Locale.ROOT) + " silence");
  }
}
