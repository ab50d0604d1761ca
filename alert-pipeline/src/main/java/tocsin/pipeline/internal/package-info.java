/// Notifies the incidents that rules find in a backlog. This package is not API: its types can
/// change in any release.
@NullMarked
package tocsin.pipeline.internal;

import org.jspecify.annotations.NullMarked;
