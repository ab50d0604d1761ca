/// Acknowledgements and escalations.
///
/// The map `incidents` stores when each alert's steps started.
///
/// | Event | Result |
/// |---|---|
/// | The first flush that has the alert unmuted | Its timer starts |
/// | A silence is created, or a flush finds the alert muted | The timer is removed, and the alert counts as unsent for those who were paged |
/// | An acknowledgement expires or is withdrawn | The steps count from then |
/// | A flush finds that an acknowledged alert has fired again | Tocsin withdraws the acknowledgement |
/// | An alert resolves unacknowledged | The group's other alerts take its start, unless they began over `group_interval` after its end |
/// | An edit of the routes changes the group's key | The timer moves to the new group, whose due steps are sent once more |
/// | An edit leads the alert to another receiver | That receiver's steps start from the first |
///
/// If no step has `after: 0s`, the receiver's own integrations are the first step, and are notified
/// again when the steps restart.
///
/// An inhibition or a scheduled silence that begins and ends between two flushes restarts nothing.
///
/// The oldest unacknowledged alert of a group sets the pace of `every`.
@NullMarked
package tocsin.incident;

import org.jspecify.annotations.NullMarked;
