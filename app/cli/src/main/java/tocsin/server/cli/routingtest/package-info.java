/// Runs the routing and paging assertions of `test rules`.
@NullMarked
package tocsin.server.cli.routingtest;

import org.jspecify.annotations.NullMarked;
