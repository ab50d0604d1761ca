/// Alerts from tools that report an incident once, in PagerDuty's format or as a webhook.
@NullMarked
package tocsin.server.api.events;

import org.jspecify.annotations.NullMarked;
