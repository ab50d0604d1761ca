/// What a replay needs to know about remote storages. This package is not API.
@NullMarked
package tocsin.rules.replay.internal;

import org.jspecify.annotations.NullMarked;
