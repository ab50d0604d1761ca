/// What the pipeline knows of shadow mode. This package is not API.
@NullMarked
package tocsin.shadow.internal;

import org.jspecify.annotations.NullMarked;
