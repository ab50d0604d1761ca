/// The fold that turns results into alerts: it holds them while samples are overdue, and is
/// repeated when they arrive. This package is not API.
///
/// These events change the hold of an alert:
///
/// | Event | The hold |
/// |---|---|
/// | The alert fires again | ends, and the incident continues |
/// | The alert is pending again | is not renewed |
/// | Nothing is overdue any more | ends early, unless the alert is pending again or its rule is about to be rewound |
/// | The tolerance runs out | ends. If a rewind is waiting or running that reaches back to the alert's end, it ends with that rewind |
/// | A rewind finds an earlier end | is shortened, unless the sender is still behind |
/// | A rewind shows that the alert never fired | counts from the alert's start, unless a real incident waits behind it. If that incident is itself held, the two become one |
/// | The other side of a healed partition changes the alert's state | treats the rule as about to be rewound for 30 s, so that this state alone resolves nothing |
/// | The alert ends while no member evaluates it, or its member is cut off from peers and senders | counts from the member's return, because senders back off before they deliver their backlogs |
/// | The member has no majority, and a series is overdue | lasts until 30 s after it has a majority again, or an hour has passed |
///
/// A series is overdue by its interval. The interval is the lower quartile of its recent gaps, or a
/// half, third or quarter of that if all gaps are multiples of it.
///
/// An alert depends on the series that agree with it on all labels that both have, also through
/// recording rules. If no series of a selector agrees, it depends on all of them. A rule that
/// consists of `absent_over_time` calls is not held by the series that it names, because their
/// missing samples could only end the alert sooner.
@NullMarked
package tocsin.rules.state;

import org.jspecify.annotations.NullMarked;
