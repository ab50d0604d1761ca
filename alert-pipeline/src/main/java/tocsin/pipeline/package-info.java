/// The assembled pipeline, with its configuration and views. Start at `AlertPipeline`.
@NullMarked
package tocsin.pipeline;

import org.jspecify.annotations.NullMarked;
