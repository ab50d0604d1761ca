/// An interpreter for Go's template language: sets of named templates, the functions they may call,
/// and their bounded execution.
@NullMarked
package tocsin.gotemplate;

import org.jspecify.annotations.NullMarked;
