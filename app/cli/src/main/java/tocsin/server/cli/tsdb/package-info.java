/// `tsdb create-blocks-from`: backfilling.
@NullMarked
package tocsin.server.cli.tsdb;

import org.jspecify.annotations.NullMarked;
