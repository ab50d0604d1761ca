/// What the language of a storage means for its rules. This package is not API.
@NullMarked
package tocsin.config.storages;

import org.jspecify.annotations.NullMarked;
