/// Decides when a group is evaluated: interval, settle, dependencies, reload and catch-up. This
/// package is not API.
///
/// ```
/// 11:59:59  a target is scraped, and part of the scrape arrives
/// 12:00:00  a group's evaluation time
/// 12:00:04  the rest arrives. Recent samples were up to 5 s old, which is the settle time
/// 12:00:05  the evaluation starts, and reads the samples up to 12:00:00
/// ```
@NullMarked
package tocsin.rules.internal.schedule;

import org.jspecify.annotations.NullMarked;
