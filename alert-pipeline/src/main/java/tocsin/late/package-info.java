/// What the pipeline does about late samples. Other packages use only `LateAlerts`. This package is
/// not API.
///
/// ```
/// 12:00  A fires and is notified. Then its sender stalls
/// 12:02  A ends for lack of samples, and its resolution waits        hold
/// 12:04  the backlog shows that B fired from 12:01 to 12:03          missed
///        and that A had ended when it inhibited C at 12:01           hidden
/// ```
///
/// An extra page that a rewind withdraws is also resolved if an inhibitor should have prevented it,
/// and still fires.
@NullMarked
package tocsin.late;

import org.jspecify.annotations.NullMarked;
