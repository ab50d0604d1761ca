/// `tocsin demo`: temporary members with example alerts.
@NullMarked
package tocsin.server.demo;

import org.jspecify.annotations.NullMarked;
