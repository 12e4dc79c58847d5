/** Kinds of process and a model family that the program does not have: they show what a new one needs (docs/internals/extending.md). */
@NullMarked
package computer.autonet.toy;

import org.jspecify.annotations.NullMarked;
