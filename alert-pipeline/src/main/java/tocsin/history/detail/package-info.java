/// The typed details of history events, and their stored forms. This package is not API.
@NullMarked
package tocsin.history.detail;

import org.jspecify.annotations.NullMarked;
