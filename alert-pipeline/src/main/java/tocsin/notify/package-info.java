/// From a flushed group to a delivered notification: the stages, the decision, the port to
/// integrations.
@NullMarked
package tocsin.notify;

import org.jspecify.annotations.NullMarked;
