/// What the mesh's packages and the other parts of Tocsin share. This package is not API.
@NullMarked
package tocsin.mesh.internal;

import org.jspecify.annotations.NullMarked;
