/// What the mesh offers to the other parts of Tocsin. This package is not API.
@NullMarked
package tocsin.mesh.internal;

import org.jspecify.annotations.NullMarked;
