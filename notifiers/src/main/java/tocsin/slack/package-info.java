/// The Slack integration: incoming webhooks, and bot tokens with updates and thread replies.
@NullMarked
package tocsin.slack;

import org.jspecify.annotations.NullMarked;
