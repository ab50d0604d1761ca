/// What requests read and change: one service for each feature.
///
/// A method takes the caller's scope, which is empty for a caller who may see every team. Methods
/// that throw InterruptedException wait for an event loop, and their results are immutable.
@NullMarked
package tocsin.server.member.services;

import org.jspecify.annotations.NullMarked;
