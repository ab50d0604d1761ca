/// The editor for the rule groups that are stored in the cluster.
@NullMarked
package tocsin.server.ui.editor;

import org.jspecify.annotations.NullMarked;
