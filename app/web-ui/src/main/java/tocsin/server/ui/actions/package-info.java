/// Acknowledging and silencing from a notification: Slack's buttons and the links in mails.
@NullMarked
package tocsin.server.ui.actions;

import org.jspecify.annotations.NullMarked;
