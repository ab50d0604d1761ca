/// `tocsin demo`: a temporary member with an alert that fires and resolves.
@NullMarked
package tocsin.server.demo;

import org.jspecify.annotations.NullMarked;
