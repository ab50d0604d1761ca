/// Go's template language as text: lexer, parser, and the tree, which stays as parsed. Error
/// messages are Go's.
@NullMarked
package tocsin.gotemplate.parse;

import org.jspecify.annotations.NullMarked;
