/// Google Chat, through a space's incoming webhook. This package is not API.
@NullMarked
package tocsin.googlechat;

import org.jspecify.annotations.NullMarked;
