/// What happened to alerts and groups and why: the memory behind "why was I (not) paged?".
@NullMarked
package tocsin.history;

import org.jspecify.annotations.NullMarked;
