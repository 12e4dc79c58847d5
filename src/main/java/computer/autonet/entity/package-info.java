/**
 * The named actors, one class for each of the central kinds of process, and the list of all hosted kinds. They contain no logic:
 * the rules are pure functions in {@code protocol}, so that a log can be replayed without an actor. See docs/internals/architecture.md.
 */
@NullMarked
package computer.autonet.entity;

import org.jspecify.annotations.NullMarked;
