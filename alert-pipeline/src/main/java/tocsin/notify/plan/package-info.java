/// Decides what one integration should be sent about one group, and why. Only the [Splitter] has
/// state.
///
/// Old groups are resolved once all live members have the same routing tree.
///
/// An alert that fires again after a muted resolution is sent as new; Alertmanager waits for
/// `repeat_interval`. If it has not been sent by its end, that end resolves the earlier page, as in
/// Alertmanager. An incident from a backlog can still page afterwards.
@NullMarked
package tocsin.notify.plan;

import org.jspecify.annotations.NullMarked;
