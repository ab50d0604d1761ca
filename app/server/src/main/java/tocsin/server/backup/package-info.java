/// Takes backups of a running member.
@NullMarked
package tocsin.server.backup;

import org.jspecify.annotations.NullMarked;
