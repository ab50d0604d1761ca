/// Imports and exports Alertmanager's silences and notification log.
///
/// - An import never changes the files. Their checksums go into `alertmanager-imported`, and they
///   are imported again only if they differ at a later start.
/// - One member's import reaches the whole cluster. If several import, the newest version of each
///   silence and entry wins, including edits made in Tocsin. A member with `--cluster.peer` imports
///   once the cluster has settled, before it sends anything.
///
/// Escalation timers of imported notifications start at the next notification.
@NullMarked
package tocsin.server.migration;

import org.jspecify.annotations.NullMarked;
