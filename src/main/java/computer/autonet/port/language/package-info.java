/** Reproducible text generation with a language model. */
@NullMarked
package computer.autonet.port.language;

import org.jspecify.annotations.NullMarked;
