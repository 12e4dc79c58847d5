/** A model family that is registered only in {@code META-INF/services}. */
@NullMarked
package computer.autonet.toy.linear;

import org.jspecify.annotations.NullMarked;
