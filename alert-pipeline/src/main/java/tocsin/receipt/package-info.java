/// Requests whose outcome is known only later, such as calls. This package is not API.
@NullMarked
package tocsin.receipt;

import org.jspecify.annotations.NullMarked;
