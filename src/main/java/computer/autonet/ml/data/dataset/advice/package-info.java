/** Finds what would make a score or a model misleading: leaks, identifiers, and labels of another task. */
@NullMarked
package computer.autonet.ml.data.dataset.advice;

import org.jspecify.annotations.NullMarked;
