/// Knows which stored alerts fire only because their resolution is held, and when they did not
/// really fire. This package is not API.
///
/// ```
/// 12:00  A fires, is notified, and inhibits B
/// 12:02  A ends while a sample is overdue. It stays open, but no longer inhibits B
/// 12:03  A fires again. Receivers see one incident; 12:02 to 12:03 is kept as its gap
/// ```
///
/// A group that would have ended but for its held alerts notifies a new alert after `group_wait`,
/// as a new group would.
@NullMarked
package tocsin.late.hold;

import org.jspecify.annotations.NullMarked;
