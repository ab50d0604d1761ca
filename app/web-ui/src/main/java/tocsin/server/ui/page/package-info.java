/// What all pages share: rendering, assets, links, paging and cross-site request protection.
@NullMarked
package tocsin.server.ui.page;

import org.jspecify.annotations.NullMarked;
