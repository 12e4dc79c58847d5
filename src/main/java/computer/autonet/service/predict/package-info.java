/** Runs saved models in this JVM, for the library. */
@NullMarked
package computer.autonet.service.predict;

import org.jspecify.annotations.NullMarked;
