/// The Slack integration: incoming webhooks, and bot tokens with updates and thread replies.
///
/// With both `update_message` and `post_updates_to_thread`, the first message is copied to its
/// thread. If that copy fails, it is not retried, and the message counts as degraded.
@NullMarked
package tocsin.slack;

import org.jspecify.annotations.NullMarked;
