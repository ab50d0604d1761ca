/// Parts of the pipeline that are not API: their types can change in any release.
@NullMarked
package tocsin.pipeline.internal;

import org.jspecify.annotations.NullMarked;
