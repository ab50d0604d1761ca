/// The embedded store, and the ways in which samples reach it.
@NullMarked
package tocsin.server.member.samples;

import org.jspecify.annotations.NullMarked;
