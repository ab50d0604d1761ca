/// Renders the project's Markdown pages as a static site. It runs in the build, not in a member.
@NullMarked
package tocsin.server.ui.manual.site;

import org.jspecify.annotations.NullMarked;
